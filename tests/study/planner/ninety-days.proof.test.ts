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

/**
 * `least` is the minimum number of cards that must have been started. Five minutes a day only keeps up with one new
 * card a day, and the first day's go to the check.
 */
const paces = [
  { retention: defaultRetention, minutes: defaultMinutes, least: SIMULATED_CARD_COUNT, seed: 1 },
  { retention: 0.8, minutes: 15, least: SIMULATED_CARD_COUNT, seed: 11 },
  { retention: 0.85, minutes: 15, least: SIMULATED_CARD_COUNT, seed: 11 },
  { retention: 0.9, minutes: 5, least: SIMULATED_DAY_COUNT - 1, seed: 11, newCardsPerDay: 1 },
  { retention: 0.95, minutes: 20, least: SIMULATED_CARD_COUNT, seed: 11 },
];
const scenarios = simulatedLearnerNames.flatMap((name) => paces.map((pace) => ({ name, ...pace })));

test.each(sampleUntilRelease(scenarios, 1, ({ name, seed }) => name === 'typical' && seed === 1))(
  'a $name learner reaches a retention of $retention in $minutes minutes a day, and no card is starved',
  async ({ name, retention, minutes, least, seed, newCardsPerDay = 10 }) => {
    const learner = createSimulatedLearner(name, seed);
    const metrics = computeStudyMetrics(
      await studyWithQuorum(learner, { retention, minutesPerDay: minutes, newCardsPerDay }),
      learner,
    );
    expect(Math.abs(metrics.retention - retention)).toBeLessThanOrEqual(0.03);
    expect(metrics.longestDayMinutes).toBeLessThanOrEqual(minutes + MAX_MINUTES_OVER);
    expect(metrics.longestWaitDays).toBeLessThanOrEqual(3);
    expect(metrics.introduced).toBeGreaterThanOrEqual(least);
    expect(metrics.introduced).toBeLessThanOrEqual(SIMULATED_CARD_COUNT);
  },
);

test.each(sampleUntilRelease(simulatedLearnerNames, 1, (name) => name === 'forgetful'))(
  'in five minutes a day, the early new cards delay a %s learner’s due cards, but twice as many are remembered',
  async (name) => {
    const study = async (newCardsPerDay: number) => {
      const learner = createSimulatedLearner(name, 11);
      return computeStudyMetrics(await studyWithQuorum(learner, { minutesPerDay: 5, newCardsPerDay }), learner);
    };
    const [usual, careful] = [await study(10), await study(1)];
    expect(usual.longestDayMinutes).toBeLessThanOrEqual(5 + MAX_MINUTES_OVER);
    expect(usual.longestWaitDays).toBeGreaterThan(careful.longestWaitDays);
    expect(usual.remembered).toBeGreaterThan(2 * careful.remembered);
  },
);

test('a learner has roughly the estimated amount of work', async () => {
  const learner = createSimulatedLearner('typical', 1);
  const study = await studyWithQuorum(learner, {});
  const estimate = forecastReviewsPerDay(study.start, SIMULATED_DAY_COUNT);
  expect(Math.abs(estimate / computeStudyMetrics(study, learner).reviewsPerDay - 1)).toBeLessThan(0.15);
});
