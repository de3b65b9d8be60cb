// @vitest-environment happy-dom
/** An answer, Show answer and Next save the place, and nothing else does. */
import { cleanup, screen } from '@testing-library/preact';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { createLessonModel } from '#view/screens/lesson/lesson-model.ts';
import { getResumePosition } from '#view/screens/lesson/lesson-positions.ts';
import { lessonScreen } from '#view/screens/lesson/lesson-screen.tsx';
import { removeAllVisits } from '#device/services/device/visits.ts';
import { convertToStepsWithSummary } from '#tests/authoring/steps-fixture.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents } from '#tests/support/studying.ts';
import { findStepIndicator, followHashLink, readLogLines, openInNewHistoryEntry } from './reader.ts';

const content = fixtureContent(convertToStepsWithSummary);
const module = (await content.module('9.1'))!;
const section = module.sections[0]!;
const ids = { section: section.id, module: '9.1' };

let services: FakeServices;
beforeEach(() => {
  services = fakeServices(content);
});

const hasLog = (...entries: readonly string[]) => expect.poll(() => readLogLines(services)).toEqual(entries);

test('opening, the beads and Back save nothing, while an answer, Show answer and Next do', async () => {
  await openInNewHistoryEntry(services);
  await press('Go to wrap-up', 'Go to step 4', 'Back', 'South');
  await hasLog('step:where-it-lands true', 'at where-it-lands');
  await press('Go to step 5', 'Show answer', 'Next', 'Go to step 8', 'Next');
  await hasLog('step:where-it-lands true', 'at where-it-lands', 'at how-deep', 'at letter-and-reply', 'at 5');
  expect((await unwrapValue(services.progress.events()))[2]).toMatchObject({ screen: 3, stepIndex: 4 });
});

test('whoever reads on from a link comes back to where they stopped', async () => {
  await openInNewHistoryEntry(services, '#where-it-lands');
  await press('Next');
  await hasLog('at who-has-a-quay');
  await openInNewHistoryEntry(services);
  await findStepIndicator(4);
});

test.each([
  [
    'opened',
    async () => {
      cleanup();
      history.replaceState(null, '', '#summary');
      await renderScreen(lessonScreen, ids, services);
    },
  ],
  ['followed within the section', async () => followHashLink('#summary')],
])('a link to the summary that is %s leads to its page, and skips no step', async (_, look) => {
  await openInNewHistoryEntry(services);
  await press('Two', 'Next');
  await look();
  await expect.poll(() => services.visitedPaths).toEqual(['/learn/9.1/two-harbours/summary/']);
  expect(screen.queryByRole('article')).toBeNull();
  await openInNewHistoryEntry(services);
  await findStepIndicator(2);
});

async function openTab() {
  history.replaceState(null, '', '/');
  const model = createLessonModel(services, module, section);
  await model.load('');
  return model;
}

test.each([
  ['tab', () => {}],
  ['device', removeAllVisits],
])('an old tab follows another %s, and so neither erases its miss nor moves the place back', async (_, forget) => {
  const old = await openTab();
  const other = await openTab();
  onTestFinished(old.followLog());
  other.answerStep(section.steps[0]!, { choice: 'one', isRight: false });
  for (let step = 1; step < 4; step++) other.forward();
  forget();
  await other.retry();
  await expect.poll(() => old.state.value.at).toBe(3);
  const before = await readLogLines(services);
  old.answerStep(section.steps[0]!, { choice: 'two', isRight: true });
  old.forward();
  await hasLog(...before, 'at how-deep');
});

test('an answer at a place that was worked out from an older one saves that place', async () => {
  await appendTestEvents(services, { kind: 'sectionReached', ...ids, screen: 1, step: 'how-deep', stepIndex: 2 });
  await openInNewHistoryEntry(services);
  await press('South');
  await hasLog('at how-deep', 'step:where-it-lands true', 'at where-it-lands');
});

const tried = { firstTry: { choice: '', isRight: true } };

test.each([
  ['the number of a screen leads to its first step', { screen: 1 }, {}, 1],
  ['a screen that has gone leads to what follows it', { screen: 2 }, {}, 4],
  ['a number after the last step leads to the cards', { screen: 99 }, {}, 'cards'],
  [
    'a step that is where it was opens, whatever was skipped',
    { screen: 1, step: 'who-has-a-quay', stepIndex: 3 },
    {},
    3,
  ],
  [
    'an unanswered step that now stands before it comes first',
    { screen: 1, step: 'who-has-a-quay', stepIndex: 2 },
    {},
    2,
  ],
  ['an answered one does not', { screen: 1, step: 'who-has-a-quay', stepIndex: 2 }, { 'where-it-lands': tried }, 3],
  [
    'a step that has gone leads to the first unanswered one of its screen',
    { screen: 3, step: 'gone' },
    { 'how-deep': tried },
    5,
  ],
])('of a saved place, %s', (_, place, tries, at) => {
  expect(getResumePosition(section, { ...ids, isRead: false, lastAt: 0, ...place }, tries)).toBe(at);
});
