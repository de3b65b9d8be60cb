import { beforeEach, expect, test } from 'vitest';
import { describeCardReturn, describeDueStatus, findUpcomingReview } from '#study/planner/return-days.ts';
import { describeNextReview, previewGrades } from '#device/services/study/grading.ts';
import { describeUpcomingPlan } from '#view/features/day/outlook-text.ts';
import { describeDayOutlook } from '#view/screens/today/day-text.ts';
import { learner, resetLearner } from '#tests/support/planned-day.ts';
import { unwrapValue } from '#tests/support/stores.ts';

/** The learner starts on a Monday. */
const MONDAY = 0b000_0001;
const EVERY_DAY = 0b111_1111;

const readCollection = async () => (await learner.day()).collection!;

beforeEach(async () => {
  await resetLearner();
  await learner.set('readyBy', learner.today() + 27);
  await learner.addCard('lease');
});

test('a deadline’s study days don’t move any date that’s given for an own card', async () => {
  const [id] = (await readCollection()).ownCardIds as [string];
  await learner.grade(id, 'review');
  const readDates = async (weekdays: number): Promise<readonly unknown[]> => {
    await learner.set('readyByWeekdays', weekdays);
    const collection = await readCollection();
    return [
      describeNextReview(await unwrapValue(previewGrades(learner.services, id, 1)), 'good'),
      describeDueStatus(collection, collection.rows.get(id)!),
      describeCardReturn(collection, id),
    ];
  };
  expect(await readDates(MONDAY)).toEqual(await readDates(EVERY_DAY));
});

test('a day off still asks for a review that has an own card', async () => {
  await learner.set('readyByWeekdays', MONDAY);
  // This leaves room in tomorrow's review, where the deadline's new cards come first.
  await learner.set('readyByModule', '5.1');
  await learner.set('minutesPerDay', 60);
  await learner.finishDay();
  await learner.grade((await readCollection()).ownCardIds[0]!, 'review', 'again');
  expect(describeUpcomingPlan(await readCollection())).toBe('Your next review is tomorrow.');
  learner.wait(1);
  const day = await learner.day();
  expect([day.plan.isDayOff, findUpcomingReview(day.collection!)?.today]).toEqual([true, day.today]);
  expect(describeDayOutlook(day)).toContain('own cards');
});
