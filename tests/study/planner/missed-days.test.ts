/** Tests which days count as a break, using the real course. */
import { beforeEach, expect, test } from 'vitest';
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
  expect((await readPlan()).isBackFromBreak).toBe(true);
});
