import { cleanup, screen, within } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { getDayWork } from '#study/planner/work.ts';
import { describeTask } from '#view/features/day/task-labels.ts';
import { todayScreen } from '#view/screens/today/today-screen.tsx';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { content, coreSections, deck, learner, modules, resetLearner } from '#tests/support/planned-day.ts';

beforeEach(async () => {
  await resetLearner();
  await learner.set('minutesPerDay', 60);
});

/** Returns the row of Today's list that links to this part of the app. */
async function findRow(path: RegExp): Promise<HTMLElement> {
  cleanup();
  await renderScreen(todayScreen, {}, { ...fakeServices(content), ...learner.services });
  const rows = within(await screen.findByRole('list', { name: 'Your day' })).getAllByRole('listitem');
  return rows.find((row) => path.test(row.querySelector('a')?.getAttribute('href') ?? ''))!;
}

const readSection = (index: number): Promise<void> =>
  learner.read(coreSections[index]!.module, coreSections[index]!.section);

test('the course’s row counts the steps that are finished while more are planned', async () => {
  await readSection(0);
  await readSection(1);
  const row = await findRow(new RegExp(coreSections[2]!.section));
  expect(within(row).getByText('Finished 2 sections').parentElement?.querySelector('svg')).toBeTruthy();
  await learner.check(modules[0]!.id, 3);
  const line = within(await findRow(/^\/learn\//)).getByText('Finished 2 sections, didn’t pass a check');
  expect(line.parentElement?.querySelector('svg')).toBeNull();
});

test.each([
  [true, 'Finished a quiz'],
  [false, 'Didn’t pass a quiz'],
])('the practice row counts a quiz while more practice is planned (passed: %s)', async (isPassed, text) => {
  await learner.skip(modules[0]!.id);
  learner.wait(1);
  await learner.quiz(deck.masteryGoals[0]!.id, () => isPassed);
  expect((await findRow(/^\/(quiz|puzzles)\//)).textContent).toContain(text);
});

test('the course’s row counts either the day’s sections or the module’s, but never both', async () => {
  const { rows, collection } = await learner.day();
  const [step, ...laterSteps] = getDayWork(collection!).steps;
  const describeWith = (count: number): string => {
    const moreSteps = laterSteps.slice(0, count);
    return describeTask({ kind: 'course', step: step!, moreSteps, finishedSteps: [], minutes: 45 }, rows).note;
  };
  expect(describeWith(0)).toBe('5.1 · Section 1 of 7');
  expect(describeWith(8)).toBe('Followed by 7 sections and a check');
});
