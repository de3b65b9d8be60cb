import { expect, test } from 'vitest';
import { defaultSettings } from '#study/progress/log/settings.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { simulateOutlook } from '#study/planner/outlook.ts';
import {
  SIMULATED_CARD_COUNT,
  computeStudyMetrics,
  FIRST_SIMULATED_DAY,
  studyWithQuorum,
} from '#tests/support/ninety-days.ts';
import { createSimulatedLearner, simulatedLearnerNames } from '#tests/support/simulated-learner.ts';
import { sampleUntilRelease } from '#tests/support/sweep.ts';

const { retention: usualRetention, reviewMinutesPerDay: usualMinutes } = defaultSettings;

/** `least` cards must have been started. Five minutes a day are too few for the whole deck, but must bring one a day. */
const paces = [
  { retention: usualRetention, minutes: usualMinutes, least: SIMULATED_CARD_COUNT, seed: 1 },
  { retention: 0.8, minutes: 15, least: SIMULATED_CARD_COUNT, seed: 11 },
  { retention: 0.85, minutes: 15, least: SIMULATED_CARD_COUNT, seed: 11 },
  { retention: 0.9, minutes: 5, least: 90, seed: 11 },
  { retention: 0.95, minutes: 20, least: SIMULATED_CARD_COUNT, seed: 11 },
];
const studies = simulatedLearnerNames.flatMap((name) => paces.map((pace) => ({ name, ...pace })));

test.each(sampleUntilRelease(studies, 1, ({ name, seed }) => name === 'typical' && seed === 1))(
  'a $name learner gets a retention of $retention in $minutes minutes a day, and no card starves',
  async ({ name, retention, minutes, least, seed }) => {
    const learner = createSimulatedLearner(name, seed);
    const figures = computeStudyMetrics(
      await studyWithQuorum(learner, { retention, reviewMinutesPerDay: minutes }),
      learner,
    );
    expect(Math.abs(figures.retention - retention)).toBeLessThanOrEqual(0.03);
    expect(figures.longestDayMinutesBeforeLastTries).toBeLessThanOrEqual(minutes);
    expect(figures.longestWaitDays).toBeLessThanOrEqual(3);
    expect(figures.introduced).toBeGreaterThanOrEqual(least);
    expect(figures.introduced).toBeLessThanOrEqual(SIMULATED_CARD_COUNT);
  },
);

test('a learner is ready on the chosen date, with about the work that was estimated', async () => {
  const learner = createSimulatedLearner('typical', 1);
  const readyBy = FIRST_SIMULATED_DAY + 60;
  const start = {
    today: FIRST_SIMULATED_DAY,
    cards: [],
    toLearn: SIMULATED_CARD_COUNT,
    introducedToday: 0,
    leftMs: 900_000,
    forgetting: 1,
  };
  const estimate = simulateOutlook(fsrs, { ...defaultSettings, ...start, readyBy });
  const figures = computeStudyMetrics(await studyWithQuorum(learner, { readyBy }), learner);
  expect(figures).toMatchObject({ introduced: SIMULATED_CARD_COUNT, lastIntroducedDay: readyBy });
  expect(Math.abs(estimate.reviewsPerDay / figures.reviewsPerDay - 1)).toBeLessThan(0.15);
});
