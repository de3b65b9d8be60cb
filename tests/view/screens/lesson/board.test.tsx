// @vitest-environment happy-dom
import { fireEvent, screen, waitFor } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { getFixtureAsk, convertToSteps, getFixtureStep } from '#tests/authoring/steps-fixture.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { press } from '#tests/support/press.ts';
import { appendTestEvents } from '#tests/support/studying.ts';
import { readLogLines, openInNewHistoryEntry, reloadSection } from './reader.ts';

const BOARD = 'lose-the-receipt';
const content = fixtureContent((fixture) => {
  convertToSteps(fixture);
  getFixtureStep(fixture, BOARD).replaces = ['a-former-choice'];
  getFixtureAsk(fixture, 'move').mistakes = [{ moves: ['deliver: Paid'], why: 'Now the customer knows.' }];
});
const { steps } = (await content.module('9.1'))!.sections[0]!;
const stepIndex = steps.findIndex(({ id }) => id === BOARD);

let services: FakeServices;
beforeEach(() => {
  localStorage.clear();
  services = fakeServices(content);
});

async function resumeAt(step: string, rightChoice?: string): Promise<void> {
  const place = { screen: steps[stepIndex]!.screen, step, stepIndex };
  if (rightChoice) {
    await appendTestEvents(services, {
      kind: 'promptAnswered',
      prompt: `two-harbours#step:${step}`,
      choice: rightChoice,
      isRight: true,
    });
  }
  await appendTestEvents(services, { kind: 'sectionReached', section: 'two-harbours', module: '9.1', ...place });
  await openInNewHistoryEntry(services);
  await screen.findByRole('group', { name: 'Possible moves' });
}

const hasFocus = (words: RegExp) => waitFor(() => expect(document.activeElement?.textContent).toMatch(words));

test('Undo takes a move back without a miss, and a listener hears that', async () => {
  await resumeAt(BOARD);
  await press(/reaches Shop/, 'Undo');
  await screen.findByText('Move undone. Up to 2 moves.');
  await press(/reaches Shop/, /is lost/);
  await expect.poll(() => readLogLines(services)).toContain(`step:${BOARD} true`);
});

test.each(['z', 'u'])('the key %s takes back a move, even a losing one, but not a win', async (key) => {
  const undo = () => fireEvent.keyDown(document.body, { key });
  await resumeAt(BOARD);
  await press(/reaches Shop/, /reaches Customer/);
  undo();
  await screen.findByText('Move undone. 1 move left.');
  undo();
  await screen.findByText('Move undone. Up to 2 moves.');
  // `fireEvent` returns true if nothing has taken the key.
  expect(undo()).toBe(true);
  await press(/reaches Shop/, /is lost/);
  await hasFocus(/^Correct\./);
  expect(undo()).toBe(true);
});

test('a fault is chosen before its target, and a second tap on it cancels that', async () => {
  await resumeAt(BOARD);
  fireEvent.click(screen.getByText('Drop a message'));
  await screen.findByText(/^Drop which message/);
  fireEvent.click(screen.getByText('Drop a message'));
  fireEvent.click(screen.getByText(/^pay 20/, { selector: 'button' }));
  const receipt = await screen.findByText(/^charged/, { selector: 'button' });
  fireEvent.click(screen.getByText('Drop a message'));
  fireEvent.click(receipt);
  await hasFocus(/^Correct\./);
});

test('a losing move gets its own reply, and Undo takes back only that move, also after a reload', async () => {
  await resumeAt(BOARD);
  await press(/reaches Shop/, /reaches Customer/);
  await hasFocus(/out of reach\. Now the customer knows\./);
  expect(screen.getByRole('group', { name: 'Now' }).querySelector('[data-new=true]')).not.toBeNull();
  await reloadSection(services);
  await screen.findByText(/Now the customer knows/);
  await press('Undo', /is lost/);
  await hasFocus(/^Correct\./);
});

test('the move that has lost the goal is told on the screen and to a listener', async () => {
  await resumeAt(BOARD);
  await press(/is lost/);
  await hasFocus(/Your last move put the goal out of reach\. The request has to arrive first\./);
  await waitFor(() => {
    const told = screen.getAllByText(/is lost on its way to the shop\.$/);
    expect(told.some((each) => each.closest('article'))).toBe(true);
    expect(told.some((each) => each.closest('[aria-live], [role=status]'))).toBe(true);
  });
});

test('whoever stopped at a choice resumes at the board that has replaced it, which is still to be played', async () => {
  await resumeAt('a-former-choice', '0');
  expect(screen.getByText(/^Up to 2 moves/)).toBeTruthy();
  expect(document.querySelector('[data-verdict]')).toBeNull();
});

test('moves that won before a board was rewritten stay right, and the board shows today’s solution', async () => {
  await resumeAt(BOARD, '7 7');
  expect(screen.getByRole('article').textContent).toMatch(/is lost on its way to the customer\.Correct\./);
});
