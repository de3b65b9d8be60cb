import { expect, test } from 'vitest';
import { defaultSettings } from '#study/progress/log/settings.ts';
import { forecastReviewsPerDay } from '#study/planner/pace.ts';
import {
  SIMULATED_CARD_COUNT,
  SIMULATED_DAY_COUNT,
  computeStudyMetrics,
  studyWithQuorum,
} from '#tests/support/ninety-days.ts';
import { createSimulatedLearner, simulatedLearnerNames } from '#tests/support/simulated-learner.ts';
import { sampleUntilRelease } from '#tests/support/sweep.ts';

const { retention: defaultRetention, minutesPerDay: defaultMinutes } = defaultSettings;
/** A review finishes the card that's open when its time is up, and may repeat it. */
const MAX_MINUTES_OVER = 1;

/** `least` is the minimum number of cards that must have been started. */
const paces = [
  { retention: defaultRetention, minutes: defaultMinutes, least: SIMULATED_CARD_COUNT, seeds: [1] },
  { retention: 0.8, minutes: 15, least: SIMULATED_CARD_COUNT, seeds: [11] },
  { retention: 0.9, minutes: 15, least: SIMULATED_CARD_COUNT, seeds: [11] },
  // One run has too few answers to measure the retention. A day that's full of due cards has no room for its new one.
  {
    retention: 0.9,
    minutes: 5,
    least: 0.8 * SIMULATED_DAY_COUNT,
    seeds: [1, 2, 3, 4, 5, 6, 7, 8, 9, 11],
    newCardsPerDay: 1,
  },
  { retention: 0.95, minutes: 20, least: SIMULATED_CARD_COUNT, seeds: [11] },
];
const scenarios = simulatedLearnerNames.flatMap((name) => paces.map((pace) => ({ name, ...pace })));

test.each(sampleUntilRelease(scenarios, 1, ({ name, seeds }) => name === 'typical' && seeds.join() === '1'))(
  'a $name learner reaches a retention of $retention in $minutes minutes a day, and no card is starved',
  async ({ name, retention, minutes, least, seeds, newCardsPerDay = 10 }) => {
    let meanRetention = 0;
    for (const seed of seeds) {
      const learner = createSimulatedLearner(name, seed);
      const metrics = computeStudyMetrics(
        await studyWithQuorum(learner, { retention, minutesPerDay: minutes, newCardsPerDay }),
        learner,
      );
      meanRetention += metrics.retention / seeds.length;
      expect(metrics.longestDayMinutes).toBeLessThanOrEqual(minutes + MAX_MINUTES_OVER);
      expect(metrics.longestWaitDays).toBeLessThanOrEqual(3);
      expect(metrics.introduced).toBeGreaterThanOrEqual(least);
      expect(metrics.introduced).toBeLessThanOrEqual(SIMULATED_CARD_COUNT);
    }
    expect(Math.abs(meanRetention - retention)).toBeLessThanOrEqual(0.03);
  },
);

test.each(sampleUntilRelease(simulatedLearnerNames, 1, (name) => name === 'forgetful'))(
  'in five minutes a day, the cards from a passed check only get the time that a %s learner’s due cards leave',
  async (name) => {
    const learner = createSimulatedLearner(name, 11);
    const metrics = computeStudyMetrics(await studyWithQuorum(learner, { minutesPerDay: 5 }), learner);
    expect(metrics.longestDayMinutes).toBeLessThanOrEqual(5 + MAX_MINUTES_OVER);
    expect(metrics.longestWaitDays).toBeLessThanOrEqual(3);
    expect(metrics.introduced).toBeGreaterThan(SIMULATED_CARD_COUNT / 2);
  },
);

test('a learner has roughly the estimated amount of work', async () => {
  const learner = createSimulatedLearner('typical', 1);
  const study = await studyWithQuorum(learner, {});
  const estimate = forecastReviewsPerDay(study.start, SIMULATED_DAY_COUNT);
  expect(Math.abs(estimate / computeStudyMetrics(study, learner).reviewsPerDay - 1)).toBeLessThan(0.15);
});
