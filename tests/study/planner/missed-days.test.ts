/** Tests which days count as a break, using the real course. */
import { beforeEach, describe, expect, test } from 'vitest';
import { listActiveDays } from '#study/planner/recent-days.ts';
import { seenStepKey } from '#study/progress/course/played-steps.ts';
import { firstHalfPromptKey } from '#study/progress/course/split-sections.ts';
import { learner, readPlan, resetLearner, studyFor } from '#tests/support/planned-day.ts';

beforeEach(resetLearner);

const logPrompt = (prompt: string) => learner.log({ kind: 'promptAnswered', prompt, choice: 'a', isRight: true });

test.each([
  ['answering a lesson’s step', 1, () => logPrompt('any#step:one')],
  ['a right answer in a check', 1, () => learner.check('5.3', 1, 1)],
  [
    'a typed answer',
    1,
    () =>
      learner.log({
        kind: 'textsWritten',
        of: 'answer',
        version: 'one',
        edits: [{ key: 'any', texts: { text: 'So.' } }],
      }),
  ],
  ['cramming', 1, () => learner.log({ kind: 'cardsCrammed' })],
  ['passing over an extra step', 0, () => logPrompt(`any#${seenStepKey('one')}`)],
  ['skipping half a section', 0, () => logPrompt(firstHalfPromptKey('any'))],
])('%s adds %d to the count of active days, but doesn’t end a break', async (_description, addedDays, action) => {
  await studyFor(3);
  learner.wait(4);
  await action();
  learner.wait(1);
  const { rows, today } = await learner.day();
  expect(listActiveDays(rows.days, today)).toHaveLength(3 + addedDays);
  expect((await readPlan()).open[0]).toMatchObject({ cards: 5, showsWelcomeBack: true });
});

describe('days with nothing due', () => {
  /**
   * Simulates a learner who has nothing due for over two weeks, then comes back `lateDays` days after the first of
   * their six cards falls due. Returns the first open task.
   */
  async function returnLate(lateDays: number) {
    for (let index = 0; index < 6; index++) await learner.addCard(`own${index}`);
    // Grade the cards Easy four times, to push their due days over two weeks ahead.
    for (const gapDays of [3, 10, 1, 0]) {
      for (const card of (await learner.day()).collection!.ownCardIds) await learner.grade(card, 'review', 'easy');
      learner.wait(gapDays);
    }
    const dueDays = (await learner.day()).rows.cardRows.map(({ dueDay }) => dueDay!);
    expect(Math.min(...dueDays) - learner.today()).toBeGreaterThan(14);
    learner.wait(Math.min(...dueDays) + lateDays - learner.today());
    return (await readPlan()).open[0];
  }

  test.each([0, 3])('aren’t a break for a learner who is %d days late', async (lateDays) => {
    expect(await returnLate(lateDays)).toMatchObject({
      kind: 'review',
      showsWelcomeBack: false,
      omitsWaitingCards: false,
    });
  });

  test('don’t hide a real break, and the short review after it stays finished', async () => {
    expect(await returnLate(30)).toMatchObject({ kind: 'review', showsWelcomeBack: true, cards: 5 });
    expect(await learner.finishDay()).toHaveLength(1);
    expect((await learner.day()).remainingCounts.due).toBe(1);
  });
});
