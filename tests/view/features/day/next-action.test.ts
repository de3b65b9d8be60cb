import { expect, test } from 'vitest';
import { getNextCourseAction, getNextDayAction } from '#view/features/day/next-action.tsx';
import { deck, learner, resetLearner } from '#tests/support/planned-day.ts';

test('the day’s practice has a short label when it shares a row with the next section', async () => {
  await resetLearner();
  const { module, lesson } = deck.masteryGoals.find(({ id }) => id === 'latency')!;
  for (const section of lesson) await learner.read(module, section);
  learner.wait(1);
  await learner.review();
  await learner.read('5.1', 'slow-or-dead');
  const day = await learner.day();
  expect(getNextCourseAction(day)).toMatchObject({
    label: 'Today’s quiz',
    path: getNextDayAction(day).path,
    ahead: { step: { kind: 'section' } },
  });
});
