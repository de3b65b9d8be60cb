import { cleanup, render, screen } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { changeSetting, learner, resetLearner } from '#tests/support/planned-day.ts';
import { DeadlineCard } from '#view/screens/today/deadline-card.tsx';

beforeEach(resetLearner);

/** Returns the text of the deadline's card on Today, or '' if there's no card. */
async function readCard() {
  cleanup();
  render(<DeadlineCard day={await learner.day()} />);
  return screen.queryByRole('link')?.textContent ?? '';
}

test('a deadline is only offered on the day of the first section, and not to someone who has cleared one', async () => {
  expect(await readCard()).toBe('');
  await learner.finishDay();
  expect(await readCard()).toMatch(/Set a deadline$/);
  learner.wait(1);
  expect(await readCard()).toBe('');
  await learner.finishDay();
  expect(await readCard()).toBe('');
  await resetLearner();
  await changeSetting('readyBy', 0);
  await learner.finishDay();
  expect(await readCard()).toBe('');
});

test('the weekdays are only asked for on the day that the date is set', async () => {
  await changeSetting('readyBy', learner.today() + 30);
  expect(await readCard()).toMatch(/Choose your days$/);
  learner.wait(1);
  expect(await readCard()).toBe('');
});

test('a missed deadline is mentioned until the end of the next day of study', async () => {
  expect(await readCard()).toBe('');
  await changeSetting('readyBy', learner.today());
  learner.wait(3);
  await learner.finishDay();
  expect(await readCard()).toMatch(/^Your deadline was .*Set a new date$/);
  learner.wait(1);
  expect(await readCard()).toBe('');
});

test('a deadline that was met isn’t mentioned afterwards', async () => {
  await changeSetting('readyByModule', '5.1');
  await changeSetting('readyBy', learner.today());
  await learner.check('5.1', 10);
  learner.wait(1);
  expect(await readCard()).toBe('');
});
