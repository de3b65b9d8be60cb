// @vitest-environment happy-dom
import { screen } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import type { LearnerNote } from '#view/features/notes/note.ts';
import { loadParagraph } from '#view/features/reading/load-paragraph.ts';
import { computeModuleState } from '#study/progress/course/module-state.ts';
import { createCheckModel } from '#view/screens/check/check-model.ts';
import { findBlockNotes } from '#view/screens/lesson/bookmarks.tsx';
import { convertToSplitSection } from '#tests/authoring/steps-fixture.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { readStanding } from '#device/services/study/read-standing.ts';
import { appendTestEvents } from '#tests/support/studying.ts';
import {
  findStepIndicator,
  finishFixtureSection,
  gradeCards,
  readLogLines,
  openInNewHistoryEntry,
  waitForSectionSaved,
} from './reader.ts';

const content = fixtureContent(convertToSplitSection);
const module = (await content.module('9.1'))!;
const whole = { section: 'two-harbours', module: '9.1' };
const missedDial = {
  kind: 'promptAnswered',
  prompt: 'two-harbours#step:how-deep',
  choice: 'depth-2',
  isRight: false,
} as const;

let services: FakeServices;
beforeEach(() => {
  services = fakeServices(content);
});

const sectionsRead = async () => computeModuleState(module.summary, await unwrapValue(readStanding(services))).done;

test('whoever has finished the whole section has finished both halves, even while reading them again', async () => {
  await appendTestEvents(services, { kind: 'sectionRead', ...whole });
  expect(await sectionsRead()).toBe(2);
  await openInNewHistoryEntry(services, '', 'deep-water');
  await press('Show answer', 'Next');
  await openInNewHistoryEntry(services);
  await press('Go to step 4', 'Show answer', 'Next');
  await gradeCards(services, 'Got it', 'Got it');
  await waitForSectionSaved();
  expect(await sectionsRead()).toBe(2);
});

test.each<[string, () => Promise<unknown>]>([
  ['finishes', () => finishFixtureSection(services)],
  ['skips', () => press('Skip section')],
  [
    'tests out of',
    async () =>
      createCheckModel(services, (await content.check('9.1'))!, module.summary.sections).markKnown([whole.section]),
  ],
])('whoever %s the first half now still has the second to read', async (_, end) => {
  await openInNewHistoryEntry(services);
  await end();
  await expect.poll(sectionsRead).toBe(1);
});

test.each([
  [{ screen: 3, step: 'letter-and-reply', stepIndex: 5 }, 2],
  [{ screen: 3 }, 1],
])('the place %j leads to its step in the second half, and only once', async (place, step) => {
  await appendTestEvents(services, missedDial, { kind: 'sectionReached', ...whole, ...place });
  await openInNewHistoryEntry(services);
  expect(services.visitedPaths).toEqual(['/learn/9.1/deep-water/']);
  await openInNewHistoryEntry(services, '', 'deep-water');
  await findStepIndicator(step);
  await press('Go to step 2', 'Show answer', 'Next');
  await openInNewHistoryEntry(services);
  await findStepIndicator(4);
  expect(services.visitedPaths).toHaveLength(1);
});

test('an answer, a link, a quotation and a note follow their step', async () => {
  await appendTestEvents(services, missedDial);
  await openInNewHistoryEntry(services, '', 'deep-water');
  await screen.findByRole('button', { name: 'Go to step 1', description: 'Missed on the first try' });
  await openInNewHistoryEntry(services, '#how-deep');
  await expect.poll(() => services.visitedPaths).toEqual(['/learn/9.1/deep-water/#how-deep']);
  expect((await loadParagraph(content, 'two-harbours#how-deep', '9.1'))?.title).toBe('Deep water');
  const half = module.sections[1]!;
  const note = { key: 'two-harbours#how-deep' } as LearnerNote;
  expect(findBlockNotes([note], half, { ...half.steps[0]!, kind: 'step' })).toEqual([note]);
});

test('the cards of a first half are no place in the second, although a step there has their number', async () => {
  services = fakeServices(
    fixtureContent((fixture) => {
      convertToSplitSection(fixture);
      delete fixture.section.savedScreens;
      fixture.deeper[0]!.steps![0]!.screen = 2;
    }),
  );
  await appendTestEvents(services, { kind: 'sectionReached', ...whole, screen: 2, stepIndex: 4 });
  await openInNewHistoryEntry(services);
  await screen.findByText('From memory · 1 of 2');
  expect(services.visitedPaths).toEqual([]);
});

test('a second half that is a deeper section keeps the answers, but takes nobody out of the core', async () => {
  services = fakeServices(
    fixtureContent((fixture) => {
      convertToSplitSection(fixture);
      fixture.module.deeper = fixture.module.sections.splice(1);
    }),
  );
  await appendTestEvents(services, missedDial, {
    kind: 'sectionReached',
    ...whole,
    screen: 3,
    step: 'how-deep',
    stepIndex: 4,
  });
  await openInNewHistoryEntry(services);
  await screen.findByText('From memory · 1 of 2');
  expect(services.visitedPaths).toEqual([]);
  await finishFixtureSection(services);
  expect(await readLogLines(services)).toContain('first-half:two-harbours false');
  await openInNewHistoryEntry(services, '', 'deep-water');
  await screen.findByRole('button', { name: 'Go to step 1', description: 'Missed on the first try' });
});
