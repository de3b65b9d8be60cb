/** Compares the forecast with a simulated learner who follows the real plan. */
import { expect, test } from 'vitest';
import { forecastCourseEnd } from '#study/planner/pace.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { startHabit } from '#tests/support/study-habit.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';

const content = createPinnedContent();

test.each([10, 20, 45])(
  'at %d minutes a day, the course ends within a tenth of the forecast, or two days',
  async (minutes) => {
    const { learner, liveDay } = await startHabit(content, {}, minutes, 1);
    const forecastDays = forecastCourseEnd((await learner.day()).collection!, minutes)! - learner.today() + 1;
    let days = 1;
    while (!(await liveDay()).isCoursePassed) days++;
    expect(Math.abs(days - forecastDays)).toBeLessThanOrEqual(Math.max(2, days / 10));
  },
);

test.each([
  [14, 7],
  [21, 7],
  [28, 7],
  [28, 3],
])(
  'the minutes that a deadline of %d days names, on %d days a week, meet it in 19 of 20 runs',
  async (deadlineDays, daysAWeek) => {
    const studiesOnDay = (day: number) => daysAWeek === 7 || [0, 2, 4].includes(day % 7);
    const seedCount = chooseSweepSize(2, 20);
    let metCount = 0;
    for (let seed = 1; seed <= seedCount; seed++) {
      const { acceptPace, liveDay } = await startHabit(content, { deadlineDays, studiesOnDay }, 5, seed);
      expect((await acceptPace()).kind).toBe('needsMore');
      for (let day = 1; day < deadlineDays; day++) await liveDay();
      const { isMastered, isCoursePassed } = await liveDay();
      metCount += Number(isMastered && isCoursePassed);
    }
    expect(metCount / seedCount).toBeGreaterThanOrEqual(19 / 20);
  },
);

test('a learner who forgets a lot is told, with over a week to go, that the first estimate isn’t enough', async () => {
  const { acceptPace, liveDay } = await startHabit(content, { deadlineDays: 21, missRate: 0.35 }, 5, 1);
  await acceptPace();
  for (let day = 0; day < 12; day++) await liveDay();
  expect((await acceptPace()).kind).toBe('needsMore');
});
