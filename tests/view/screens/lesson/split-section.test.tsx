import { screen } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import type { LearnerNote } from '#view/features/notes/note.ts';
import { loadParagraph } from '#view/features/reading/load-paragraph.ts';
import { computeModuleState } from '#study/progress/course/module-state.ts';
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
/** The first half of a split section keeps the ID of the original section. */
const originalIds = { section: 'two-harbours', module: '9.1' };
const missedDialEvent = {
  kind: 'promptAnswered',
  prompt: 'two-harbours#step:how-deep',
  choice: 'depth-2',
  isRight: false,
} as const;

let services: FakeServices;
beforeEach(() => {
  services = fakeServices(content);
});

const countReadSections = async () =>
  computeModuleState(module.summary, await unwrapValue(readStanding(services))).done;

test('a learner who finished the section before the split has finished both halves, even while rereading them', async () => {
  await appendTestEvents(services, { kind: 'sectionRead', ...originalIds });
  expect(await countReadSections()).toBe(2);
  await openInNewHistoryEntry(services, '', 'deep-water');
  await press('Show answer', 'Next');
  await openInNewHistoryEntry(services);
  await press('Go to step 4', 'Show answer', 'Next');
  await gradeCards(services, 'Got it', 'Got it');
  await waitForSectionSaved();
  expect(await countReadSections()).toBe(2);
});

test.each<[string, () => Promise<unknown>]>([
  ['finishes', () => finishFixtureSection(services)],
  ['skips', () => press('Skip section')],
])('a learner who %s the first half after the split still has the second to read', async (_, completeFirstHalf) => {
  await openInNewHistoryEntry(services);
  await completeFirstHalf();
  await expect.poll(countReadSections).toBe(1);
});

// Each row has a position that was saved before the split, and the step number that it leads to in the second half.
test.each([
  [{ screen: 3, step: 'letter-and-reply', stepIndex: 5 }, 2],
  [{ screen: 3 }, 1],
])('the saved position %j redirects to its step in the second half, but only once', async (position, stepNumber) => {
  await appendTestEvents(services, missedDialEvent, { kind: 'sectionReached', ...originalIds, ...position });
  await openInNewHistoryEntry(services);
  expect(services.visitedPaths).toEqual(['/learn/9.1/deep-water/']);
  await openInNewHistoryEntry(services, '', 'deep-water');
  await findStepIndicator(stepNumber);
  await press('Go to step 2', 'Show answer', 'Next');
  await openInNewHistoryEntry(services);
  await findStepIndicator(4);
  expect(services.visitedPaths).toHaveLength(1);
});

test('answers, links, quotations and notes follow their step to the second half', async () => {
  await appendTestEvents(services, missedDialEvent);
  await openInNewHistoryEntry(services, '', 'deep-water');
  await screen.findByRole('button', { name: 'Go to step 1', description: 'Missed on the first try' });
  await openInNewHistoryEntry(services, '#how-deep');
  await expect.poll(() => services.visitedPaths).toEqual(['/learn/9.1/deep-water/#how-deep']);
  expect((await loadParagraph(content, 'two-harbours#how-deep', '9.1'))?.title).toBe('Deep water');
  const secondHalf = module.sections[1]!;
  const note = { key: 'two-harbours#how-deep' } as LearnerNote;
  expect(findBlockNotes([note], secondHalf, { ...secondHalf.steps[0]!, kind: 'step' })).toEqual([note]);
});

test('a position at the first half’s cards stays there, even if a step in the second half has that screen number', async () => {
  services = fakeServices(
    fixtureContent((fixture) => {
      convertToSplitSection(fixture);
      delete fixture.section.savedScreens;
      fixture.deeper[0]!.steps![0]!.screen = 2;
    }),
  );
  await appendTestEvents(services, { kind: 'sectionReached', ...originalIds, screen: 2, stepIndex: 4 });
  await openInNewHistoryEntry(services);
  await screen.findByText('Flashcard 1 of 2');
  expect(services.visitedPaths).toEqual([]);
});

test('a second half that’s a deeper section keeps the answers, but doesn’t redirect learners out of the core', async () => {
  services = fakeServices(
    fixtureContent((fixture) => {
      convertToSplitSection(fixture);
      fixture.module.deeper = fixture.module.sections.splice(1);
    }),
  );
  await appendTestEvents(services, missedDialEvent, {
    kind: 'sectionReached',
    ...originalIds,
    screen: 3,
    step: 'how-deep',
    stepIndex: 4,
  });
  await openInNewHistoryEntry(services);
  await screen.findByText('Flashcard 1 of 2');
  expect(services.visitedPaths).toEqual([]);
  await finishFixtureSection(services);
  expect(await readLogLines(services)).toContain('first-half:two-harbours false');
  await openInNewHistoryEntry(services, '', 'deep-water');
  await screen.findByRole('button', { name: 'Go to step 1', description: 'Missed on the first try' });
});
