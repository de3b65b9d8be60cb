import { fireEvent, screen, waitFor } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { getFixtureAsk, convertToSteps, getFixtureStep } from '#tests/authoring/steps-fixture.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { press } from '#tests/support/press.ts';
import { appendTestEvents } from '#tests/support/studying.ts';
import { readLogLines, openInNewHistoryEntry, reloadSection } from './reader.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { lessonScreen } from '#view/screens/lesson/lesson-screen.tsx';

const DROP_BUTTON = /^Drop a message/;
const BOARD_STEP_ID = 'lose-the-receipt';
const content = fixtureContent((fixture) => {
  convertToSteps(fixture);
  getFixtureStep(fixture, BOARD_STEP_ID).replaces = ['a-former-choice'];
  getFixtureAsk(fixture, 'move').mistakes = [{ moves: ['deliver: Paid'], why: 'Now the customer knows.' }];
});
const { steps } = (await content.module('9.1'))!.sections[0]!;
const stepIndex = steps.findIndex(({ id }) => id === BOARD_STEP_ID);

let services: FakeServices;
beforeEach(() => {
  localStorage.clear();
  services = fakeServices(content);
});

/**
 * Logs `step` as the saved position, with the board's screen and index, and opens the lesson. If `correctChoice` is
 * given, it's first logged as a correct answer to that step.
 */
async function resumeAt(step: string, correctChoice?: string): Promise<void> {
  const position = { screen: steps[stepIndex]!.screen, step, stepIndex };
  if (correctChoice) {
    await appendTestEvents(services, {
      kind: 'promptAnswered',
      prompt: `two-harbours#step:${step}`,
      choice: correctChoice,
      isRight: true,
    });
  }
  await appendTestEvents(services, { kind: 'sectionReached', section: 'two-harbours', module: '9.1', ...position });
  await openInNewHistoryEntry(services);
  await screen.findByRole('group', { name: 'Possible moves' });
}

const waitForFocusedText = (pattern: RegExp) =>
  waitFor(() => expect(document.activeElement?.textContent).toMatch(pattern));

test('Undo reverts a move without counting a miss, and announces it to screen readers', async () => {
  await resumeAt(BOARD_STEP_ID);
  await press(/reaches Shop/, 'Undo');
  await screen.findByText('Move undone. Up to 2 moves.');
  await press(/reaches Shop/, DROP_BUTTON, /is lost/);
  await expect.poll(() => readLogLines(services)).toContain(`step:${BOARD_STEP_ID} true`);
});

test('a move is announced with the move that’s selected next, and a screen reader is never told to tap', async () => {
  const getAnnouncement = () => document.querySelector('[role=status][aria-live]')?.textContent;
  await resumeAt(BOARD_STEP_ID);
  expect(screen.queryByText(/\btap\b/i, { ignore: '[aria-hidden=true], [aria-hidden=true] *' })).toBeNull();
  (await screen.findByRole('button', { name: /reaches Shop/ })).focus();
  await press(/reaches Shop/);
  await waitFor(() => expect(getAnnouncement()).toMatch(/\. Now selected: .* reaches Customer\./));
  await press(DROP_BUTTON, /is lost/);
  await waitForFocusedText(/^Correct\./);
  await waitFor(() => expect(getAnnouncement()).toMatch(/is lost on its way to the customer\.\s*$/));
});

test.each(['z', 'u'])('the key %s undoes a move, even a losing one, but not a win', async (key) => {
  const undo = () => fireEvent.keyDown(document.body, { key });
  await resumeAt(BOARD_STEP_ID);
  await press(/reaches Shop/, /reaches Customer/);
  undo();
  await screen.findByText('Move undone. 1 move left.');
  undo();
  await screen.findByText('Move undone. Up to 2 moves.');
  // `fireEvent` returns true if no handler called `preventDefault`.
  expect(undo()).toBe(true);
  await press(/reaches Shop/, DROP_BUTTON, /is lost/);
  await waitForFocusedText(/^Correct\./);
  expect(undo()).toBe(true);
});

test('a fault is chosen before its target, and a second tap on the fault cancels it', async () => {
  await resumeAt(BOARD_STEP_ID);
  await press(DROP_BUTTON);
  await screen.findByText(/^Drop which message\? Choose/, { selector: '[data-caption]' });
  await press(DROP_BUTTON, /reaches Shop/, DROP_BUTTON, /is lost/);
  await waitForFocusedText(/^Correct\./);
});

test('a losing move gets its own feedback, and Undo reverts only that move, even after a reload', async () => {
  await resumeAt(BOARD_STEP_ID);
  await press(/reaches Shop/, /reaches Customer/);
  await waitForFocusedText(/out of reach\. Now the customer knows\./);
  expect(screen.getByRole('group', { name: 'Now' }).querySelector('[data-new=true]')).not.toBeNull();
  await reloadSection(services);
  await screen.findByText(/Now the customer knows/);
  screen.getByRole('button', { name: 'Undo' }).focus();
  await press('Undo');
  expect(screen.getByRole('main').contains(document.activeElement)).toBe(true);
  await press(DROP_BUTTON, /is lost/);
  await waitForFocusedText(/^Correct\./);
});

test('the move that put the goal out of reach is shown on screen and announced to screen readers', async () => {
  await resumeAt(BOARD_STEP_ID);
  await press(DROP_BUTTON, /is lost/);
  await waitForFocusedText(/last move .*out of reach\. The request has to/);
  await waitFor(() => {
    const narrations = screen.getAllByText(/is lost on its way to the shop\.$/);
    expect(narrations.some((element) => element.closest('article'))).toBe(true);
    expect(narrations.some((element) => element.closest('[aria-live], [role=status]'))).toBe(true);
  });
});

test('a learner who stopped at a choice resumes at the board that replaced it, which is still unplayed', async () => {
  await resumeAt('a-former-choice', '0');
  expect(screen.getByText(/^Up to 2 moves/)).toBeTruthy();
  expect(document.querySelector('[data-verdict]')).toBeNull();
});

test('moves that won before a board was rewritten still count as correct, and the board shows the current solution', async () => {
  // '7 7' stands for moves that were logged for an earlier version of the board.
  await resumeAt(BOARD_STEP_ID, '7 7');
  expect(screen.getByRole('article').textContent).toMatch(/is lost on its way to the customer\.Correct\./);
});

test('a wasted move is told that it left too few moves', async () => {
  const course = createPinnedContent();
  const section = (await course.module('5.2'))!.sections.find(({ id }) => id === 'raft-elects-a-leader')!;
  history.replaceState(null, '', `/learn/5.2/${section.id}/`);
  await renderScreen(lessonScreen, { module: '5.2', section: section.id }, fakeServices(course));
  await press(`Go to step ${section.steps.findIndex(({ id }) => id === 'split-then-won') + 1}`);
  for (const movesLeft of [/4 moves/, /3 moves left/, /2 moves left/]) {
    await screen.findAllByText(movesLeft);
    fireEvent.click((await screen.findAllByRole('button', { name: /times\sout/i }))[0]!);
  }
  await waitForFocusedText(/too few moves/);
});
