/** Tests how the day's minutes are divided, using the real course. */
import { beforeEach, describe, expect, test } from 'vitest';
import { isOwnCardId } from '#content/own-cards/own-card-id.ts';
import { countMinutesSpent, getDayBudget } from '#study/planner/day-budget.ts';
import { sumMinutes } from '#study/planner/fit-work.ts';
import { listAvailableCards } from '#study/planner/new-cards.ts';
import { buildReview, getReviewQueue } from '#study/planner/review.ts';
import { getWeekday } from '#study/planner/rhythm.ts';
import { getDayWork } from '#study/planner/work.ts';
import { weekdays } from '#study/progress/log/settings.ts';
import { importCards, numberedCards } from '#tests/support/own-cards.ts';
import {
  changeSetting,
  coreSections,
  deck,
  holdNewCards,
  learner,
  missCards,
  passCourse,
  readOffers,
  readPlan,
  readReviewCards,
  readTaskKinds,
  resetLearner,
  studyFor,
  takeOneStep,
} from '#tests/support/planned-day.ts';

beforeEach(resetLearner);

const readCollection = async () => (await learner.day()).collection!;
const readMinutes = async () => Object.fromEntries((await readPlan()).open.map(({ kind, minutes }) => [kind, minutes]));
/** Finishes the day, and returns the kinds of the lessons and practice that it had. */
const doWork = async () => (await learner.finishDay()).map(({ kind }) => kind).filter((kind) => kind !== 'review');

describe('the settings', () => {
  const readPace = async () => {
    const { minutesPerDay, newCardsPerDay } = (await learner.day()).rows.settings;
    return [minutesPerDay, newCardsPerDay];
  };

  test('a review limit stands in for the minutes until they’re chosen, and leaves the new cards alone', async () => {
    expect(await readPace()).toEqual([20, 10]);
    await changeSetting('reviewMinutesPerDay', 40);
    expect(await readPace()).toEqual([45, 10]);
    await changeSetting('reviewMinutesPerDay', 60);
    expect(await readPace()).toEqual([60, 10]);
    await changeSetting('minutesPerDay', 30);
    await changeSetting('reviewMinutesPerDay', 5);
    expect(await readPace()).toEqual([30, 20]);
  });

  test('the new cards follow the chosen minutes until the learner sets them', async () => {
    await changeSetting('minutesPerDay', 5);
    expect(await readPace()).toEqual([5, 10]);
    await changeSetting('newCardsPerDay', 10);
    await changeSetting('minutesPerDay', 60);
    expect(await readPace()).toEqual([60, 10]);
  });
});

describe('an ordinary day', () => {
  test('gives the review all the time, apart from one piece of work if the last visit had none', async () => {
    await takeOneStep();
    await missCards(120);
    learner.wait(1);
    // The second section takes four minutes.
    expect(await readMinutes()).toEqual({ review: 16, course: 4 });
    await studyFor(1);
    expect(await readMinutes()).toEqual({ review: 20 });
  });

  test('gives the work whatever the review doesn’t need, while four minutes are left', async () => {
    expect(await readMinutes()).toEqual({ course: 18 });
    await changeSetting('minutesPerDay', 22);
    expect(await readMinutes()).toEqual({ course: 23 });
  });

  test('only takes one section’s time from the review if the learner reads far ahead first', async () => {
    await missCards(120);
    learner.wait(1);
    for (const { module, section } of coreSections.slice(0, 6)) await learner.read(module, section);
    expect(await readMinutes()).toEqual({ review: 14 });
  });

  test('gives the review all the time for a learner who only has their own cards', async () => {
    await changeSetting('newCardsPerDay', 100);
    await importCards({ ...learner.services, newSeed: () => 1 }, numberedCards(100));
    expect(await readMinutes()).toEqual({ review: 20 });
    await learner.finishDay();
    await learner.take((await readPlan()).step!);
    expect(await readTaskKinds()).toEqual(['reviewDone', 'courseDone']);
    learner.wait(1);
    expect(await readTaskKinds()).toContain('course');
  });

  test('has lessons and practice take turns, within a day and from one day to the next', async () => {
    await holdNewCards();
    await learner.check('5.1', 10);
    learner.wait(1);
    await changeSetting('minutesPerDay', 30);
    expect((await doWork()).slice(0, 4)).toEqual(['practice', 'course', 'practice', 'course']);
    await changeSetting('minutesPerDay', 8);
    await missCards(120);
    const pieces = [];
    for (let day = 0; day < 8; day++) {
      learner.wait(1);
      pieces.push(...(await doWork()));
    }
    expect(pieces).toEqual(['course', 'practice', 'course', 'practice']);
  });

  test('has work on every second visit if none fits, however far apart the visits are', async () => {
    await changeSetting('minutesPerDay', 5);
    await missCards(120);
    const counts = [];
    for (const daysLater of [1, 1, 3, 1, 9]) {
      learner.wait(daysLater);
      counts.push((await doWork()).length);
    }
    expect(counts).toEqual([1, 0, 1, 0, 1]);
  });

  test('offers more work once it’s done', async () => {
    await learner.check('5.1', 10);
    await studyFor(1);
    await learner.finishDay();
    expect(await readOffers()).toEqual(expect.arrayContaining([expect.stringMatching(/^\/learn\//), 'practice']));
  });

  test('is the same after a break, apart from the greeting', async () => {
    await studyFor(6);
    learner.wait(3);
    expect((await readPlan()).isBackFromBreak).toBe(false);
    learner.wait(20);
    expect([(await readPlan()).isBackFromBreak, sumMinutes((await readPlan()).open)]).toEqual([true, 20]);
    await learner.review(1);
    expect((await readPlan()).isBackFromBreak).toBe(false);
  });
});

describe('on the course', () => {
  /** Leaves the learner with 200 own cards that are due, on the day after a section. */
  async function sampleCourse() {
    await importCards({ ...learner.services, newSeed: () => 1 }, numberedCards(200));
    for (const card of (await readCollection()).ownCardIds) await learner.grade(card, 'recall', 'again');
    await holdNewCards();
    await takeOneStep();
  }
  const countOwnCards = async () => (await readReviewCards()).filter(isOwnCardId).length;

  test('own cards get a quarter of the day, and all of it back after three visits without work', async () => {
    await sampleCourse();
    const counts = [];
    for (const daysLater of [1, 1, 1, 0]) {
      counts.push(await countOwnCards());
      await learner.review();
      learner.wait(daysLater);
    }
    expect([counts.slice(0, 3), await readTaskKinds()]).toEqual([[15, 15, 15], ['reviewDone']]);
    expect(countMinutesSpent(await readCollection())).toBe(20);
    await changeSetting('readyBy', learner.today() + 30);
    learner.wait(1);
    expect(await countOwnCards()).toBe(15);
  });

  test('own cards also get the time that the work doesn’t need', async () => {
    await sampleCourse();
    await passCourse();
    for (const { id, puzzles } of deck.masteryGoals) await learner.solve(puzzles[0]!).then(() => learner.quiz(id));
    for (const _ of deck.cases) await learner.answerCase();
    await learner.review();
    learner.wait(1);
    await changeSetting('minutesPerDay', 60);
    const [exam] = getDayWork(await readCollection()).practice;
    expect(await readMinutes()).toEqual({ review: 60 - exam!.minutes, practice: exam!.minutes });
  });

  test('the forgetting ratio only applies once the learner has left it', async () => {
    await takeOneStep();
    const isApplied = [];
    for (let day = 0; day < 4; day++) {
      isApplied.push(buildReview(await readCollection()).forgetting !== 1);
      for (const card of await readReviewCards()) await learner.grade(card, 'review', 'again');
      learner.wait(1);
    }
    expect(isApplied).toEqual([false, false, false, true]);
  });
});

describe('a weekly review', () => {
  const reviewToday = () => changeSetting('reviewOn', weekdays[getWeekday(learner.today())]!);

  test('has the week’s minutes and new cards, and up to a day’s minutes of practice', async () => {
    await changeSetting('newCardsPerDay', 10);
    await passCourse();
    await reviewToday();
    const collection = await readCollection();
    const { reviewMinutes, prompts } = getDayBudget(collection);
    expect([reviewMinutes, prompts.length, getReviewQueue(collection).entries.length]).toEqual([140, 7, 70]);
    expect(await readMinutes()).toEqual({ review: 38, practice: 19 });
  });

  test('has no practice on other days, unless its day was missed', async () => {
    await passCourse();
    await reviewToday();
    learner.wait(2);
    expect(await readTaskKinds()).toEqual(['review', 'practice']);
    await studyFor(1);
    expect(await readTaskKinds()).toEqual([]);
  });

  test('gives lessons the other days, and still has the week’s minutes for their cards', async () => {
    await reviewToday();
    await studyFor(1);
    expect(await readMinutes()).toEqual({ course: 21 });
    await studyFor(6);
    await learner.review();
    expect(listAvailableCards(await readCollection())).toEqual([]);
  });

  test('only counts a missed week as a break', async () => {
    await reviewToday();
    await studyFor(1, 7);
    expect((await readPlan()).isBackFromBreak).toBe(false);
    learner.wait(7);
    expect((await readPlan()).isBackFromBreak).toBe(true);
  });
});
