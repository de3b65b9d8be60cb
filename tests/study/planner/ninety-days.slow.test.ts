import { expect, test } from 'vitest';
import { defaultSettings } from '#study/progress/log/settings.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { outlook } from '#study/planner/outlook.ts';
import { CARDS, figuresOf, FIRST_DAY, studyWithQuorum } from '#tests/support/ninety-days.ts';
import { createLearner, learnerNames } from '#tests/support/simulated-learner.ts';
import { sampleUntilRelease } from '#tests/support/sweep.ts';

const { retention: usualRetention, reviewMinutesPerDay: usualMinutes } = defaultSettings;

/** `least` cards must have been started. Five minutes a day are too few for the whole deck, but must bring one a day. */
const paces = [
  { retention: usualRetention, minutes: usualMinutes, least: CARDS, seed: 1 },
  { retention: 0.8, minutes: 15, least: CARDS, seed: 11 },
  { retention: 0.85, minutes: 15, least: CARDS, seed: 11 },
  { retention: 0.9, minutes: 5, least: 90, seed: 11 },
  { retention: 0.95, minutes: 20, least: CARDS, seed: 11 },
];
const studies = learnerNames.flatMap((name) => paces.map((pace) => ({ name, ...pace })));

test.each(sampleUntilRelease(studies, 1, ({ name, seed }) => name === 'typical' && seed === 1))(
  'a $name learner gets a retention of $retention in $minutes minutes a day, and no card starves',
  async ({ name, retention, minutes, least, seed }) => {
    const learner = createLearner(name, seed);
    const figures = figuresOf(await studyWithQuorum(learner, { retention, reviewMinutesPerDay: minutes }), learner);
    expect(Math.abs(figures.retention - retention)).toBeLessThanOrEqual(0.03);
    expect(figures.longestDayMinutesBeforeLastTries).toBeLessThanOrEqual(minutes);
    expect(figures.longestWaitDays).toBeLessThanOrEqual(3);
    expect(figures.introduced).toBeGreaterThanOrEqual(least);
    expect(figures.introduced).toBeLessThanOrEqual(CARDS);
  },
);

test('a learner is ready on the chosen date, with about the work that was estimated', async () => {
  const learner = createLearner('typical', 1);
  const readyBy = FIRST_DAY + 60;
  const start = { today: FIRST_DAY, cards: [], toLearn: CARDS, introducedToday: 0, leftMs: 900_000, forgetting: 1 };
  const estimate = outlook(fsrs, { ...defaultSettings, ...start, readyBy });
  const figures = figuresOf(await studyWithQuorum(learner, { readyBy }), learner);
  expect(figures).toMatchObject({ introduced: CARDS, lastIntroducedDay: readyBy });
  expect(Math.abs(estimate.reviewsPerDay / figures.reviewsPerDay - 1)).toBeLessThan(0.15);
});
