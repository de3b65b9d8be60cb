/** The learner's position is saved by an answer, by Show answer and by Next, and by nothing else. */
import { cleanup, screen } from '@testing-library/preact';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { createLessonModel } from '#view/screens/lesson/lesson-model.ts';
import { getResumePosition } from '#view/screens/lesson/lesson-positions.ts';
import { lessonScreen } from '#view/screens/lesson/lesson-screen.tsx';
import { clearWebStorage } from '#device/services/browser/web-storage.ts';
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
const lessonIds = { section: section.id, module: '9.1' };

let services: FakeServices;
beforeEach(() => {
  services = fakeServices(content);
});

const waitForLog = (...lines: readonly string[]) => expect.poll(() => readLogLines(services)).toEqual(lines);

test('opening a section, the progress dots and Back save nothing, but an answer, Show answer and Next do', async () => {
  await openInNewHistoryEntry(services);
  await press('Go to wrap-up', 'Go to step 4', 'Back', 'South');
  await waitForLog('step:where-it-lands true', 'at where-it-lands');
  await press('Go to step 5', 'Show answer', 'Next', 'Go to step 8', 'Next');
  // "at 5" is the screen with the cards, which has no step ID.
  await waitForLog('step:where-it-lands true', 'at where-it-lands', 'at how-deep', 'at letter-and-reply', 'at 5');
  expect((await unwrapValue(services.progress.events()))[2]).toMatchObject({ screen: 3, stepIndex: 4 });
});

test.each([
  ['the log', 'Next', ['at who-has-a-quay']],
  ['the visit alone', 'Read as one page', []],
])('an answer and Next before the place is read from %s don’t abandon it', async (_, button, lines) => {
  await openInNewHistoryEntry(services, '#where-it-lands');
  await press(button);
  await waitForLog(...lines);
  cleanup();
  history.replaceState(null, '', location.pathname);
  const undisturbedModel = createLessonModel(services, module, section);
  await undisturbedModel.load('');
  const { at, onePageAt } = undisturbedModel.state.value;

  const model = createLessonModel(services, module, section);
  const loading = model.load('');
  model.answerStep(section.steps[0]!, { choice: 'one', isRight: false });
  model.forward();
  await loading;
  await model.retry();
  expect(model.state.value).toMatchObject({ at, onePageAt });
  expect(await readLogLines(services)).toEqual(lines);
});

test('a learner who reads on from a link resumes where they stopped', async () => {
  await openInNewHistoryEntry(services, '#where-it-lands');
  await press('Next');
  await waitForLog('at who-has-a-quay');
  await openInNewHistoryEntry(services);
  await findStepIndicator(4);
});

test.each([
  [
    'opened',
    async () => {
      cleanup();
      history.replaceState(null, '', '#summary');
      await renderScreen(lessonScreen, lessonIds, services);
    },
  ],
  ['followed within the section', async () => followHashLink('#summary')],
])('a link to the summary that is %s goes to the summary page, and skips no steps', async (_, visitSummary) => {
  await openInNewHistoryEntry(services);
  await press('Two', 'Next');
  await visitSummary();
  await expect.poll(() => services.visitedPaths).toEqual(['/learn/9.1/two-harbours/summary/']);
  expect(screen.queryByRole('article')).toBeNull();
  await openInNewHistoryEntry(services);
  await findStepIndicator(2);
});

/** Simulates opening the section in a new tab, and returns that tab's model. */
async function openTab() {
  history.replaceState(null, '', '/');
  const model = createLessonModel(services, module, section);
  await model.load('');
  return model;
}

// Tabs share their saved visits but devices don't, so removing the visits simulates another device.
test.each([
  ['tab', () => {}],
  ['device', () => clearWebStorage('localStorage')],
])(
  'an old tab catches up with another %s, so it doesn’t erase that miss or move the position back',
  async (_, clearVisits) => {
    const oldTab = await openTab();
    const otherTab = await openTab();
    onTestFinished(oldTab.watchLog());
    otherTab.answerStep(section.steps[0]!, { choice: 'one', isRight: false });
    for (let step = 1; step < 4; step++) otherTab.forward();
    clearVisits();
    await otherTab.retry();
    await expect.poll(() => oldTab.state.value.at).toBe(3);
    const logBefore = await readLogLines(services);
    oldTab.answerStep(section.steps[0]!, { choice: 'two', isRight: true });
    oldTab.forward();
    await waitForLog(...logBefore, 'at how-deep');
  },
);

test('answering at a position that was derived from an outdated one saves the new position', async () => {
  // The position is outdated, because 'how-deep' now has index 4 and is on screen 3. The lesson resumes at the
  // unanswered 'where-it-lands'.
  await appendTestEvents(services, { kind: 'sectionReached', ...lessonIds, screen: 1, step: 'how-deep', stepIndex: 2 });
  await openInNewHistoryEntry(services);
  await press('South');
  await waitForLog('at how-deep', 'step:where-it-lands true', 'at where-it-lands');
});

const answeredRecord = { firstTry: { choice: '', isRight: true } };

// Columns: the title, the saved position, the answered steps, and the expected step index. In the fixture, step 0 is on
// screen 0, steps 1 to 3 are on screen 1, and steps 4 to 7 are on screen 3. 'where-it-lands' is step 2,
// 'who-has-a-quay' is step 3 and 'how-deep' is step 4.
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
  [
    'an answered one does not',
    { screen: 1, step: 'who-has-a-quay', stepIndex: 2 },
    { 'where-it-lands': answeredRecord },
    3,
  ],
  [
    'a step that has gone leads to the first unanswered one of its screen',
    { screen: 3, step: 'gone' },
    { 'how-deep': answeredRecord },
    5,
  ],
])('when resuming from a saved position, %s', (_, savedPosition, records, expectedPosition) => {
  expect(getResumePosition(section, { ...lessonIds, isRead: false, lastDay: 0, ...savedPosition }, records)).toBe(
    expectedPosition,
  );
});
