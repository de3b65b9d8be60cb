/** Which days count as a break, on the real course. */
import { beforeEach, describe, expect, test } from 'vitest';
import { listActiveDays } from '#study/planner/recent-days.ts';
import { seenStepKey } from '#study/progress/course/played-steps.ts';
import { firstHalfPromptKey } from '#study/progress/course/split-sections.ts';
import { learner, readPlan, resetLearner, studyFor } from '#tests/support/planned-day.ts';

beforeEach(resetLearner);

const prompted = (prompt: string) => learner.log({ kind: 'promptAnswered', prompt, choice: 'a', isRight: true });

test.each([
  ['answering a lesson’s step', 1, () => prompted('any#step:one')],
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
  ['passing over an extra step', 0, () => prompted(`any#${seenStepKey('one')}`)],
  ['skipping half a section', 0, () => prompted(firstHalfPromptKey('any'))],
])('%s adds %d to the days of study, but doesn’t end a break', async (_what, added, act) => {
  await studyFor(3);
  learner.wait(4);
  await act();
  learner.wait(1);
  const { rows, today } = await learner.day();
  expect(listActiveDays(rows.days, today)).toHaveLength(3 + added);
  expect((await readPlan()).open[0]).toMatchObject({ cards: 5, isWelcome: true });
});

describe('days with nothing due', () => {
  /** Returns after `lateDays` days on which six cards were due, following two weeks with none. */
  async function returnLate(lateDays: number) {
    for (let index = 0; index < 6; index++) await learner.addCard(`own${index}`);
    for (const gap of [3, 10, 1, 0]) {
      for (const card of (await learner.day()).collection!.ownCards) await learner.grade(card, 'review', 'easy');
      learner.wait(gap);
    }
    const dueDays = (await learner.day()).rows.cardRows.map(({ dueDay }) => dueDay!);
    expect(Math.min(...dueDays) - learner.today()).toBeGreaterThan(14);
    learner.wait(Math.min(...dueDays) + lateDays - learner.today());
    return (await readPlan()).open[0];
  }

  test.each([0, 3])('aren’t a break for someone who is %d days late', async (lateDays) => {
    expect(await returnLate(lateDays)).toMatchObject({ kind: 'review', isWelcome: false, isPart: false });
  });

  test('don’t hide a real break, whose short review stays finished', async () => {
    expect(await returnLate(30)).toMatchObject({ kind: 'review', isWelcome: true, cards: 5 });
    expect(await learner.finishDay()).toHaveLength(1);
    expect((await learner.day()).left.due).toBe(1);
  });
});
