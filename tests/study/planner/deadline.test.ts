/** Tests the day's plan when there's a deadline, using the real course. */
import { beforeEach, describe, expect, test } from 'vitest';
import { describeShortfall, formatDeadlineOutlook } from '#view/features/day/deadline-text.ts';
import { describeUpcomingPlan } from '#view/features/day/outlook-text.ts';
import { describeDayOutlook, formatDayStatus } from '#view/screens/today/day-text.ts';
import { describeNextReview, previewGrades } from '#device/services/study/grading.ts';
import { describeCardReturn, describeMissedQuestionReturn, findUpcomingReview } from '#study/planner/return-days.ts';
import { importCards, numberedCards } from '#tests/support/own-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { listUnstartedCourseCards } from '#study/planner/new-cards.ts';
import { getReviewQueue } from '#study/planner/review.ts';
import { getDayWork } from '#study/planner/work.ts';
import { sumMinutes } from '#study/planner/fit-work.ts';
import { getDeadlinePace } from '#study/planner/pace.ts';
import {
  coreSections,
  deck,
  learner,
  modules,
  readNextStepPath,
  sectionPath,
  readPlan,
  missCards,
  passCourse,
  readOffers,
  resetLearner,
  changeSetting,
  studyFor,
} from '#tests/support/planned-day.ts';

beforeEach(resetLearner);

describe('a deadline', () => {
  const MONDAY = 0b000_0001;
  const MONDAY_WEDNESDAY_FRIDAY = 0b001_0101;

  const readCollection = async () => (await learner.day()).collection!;
  const readPace = async () => getDeadlinePace(await readCollection());

  test('never adds minutes, however close it is', async () => {
    await learner.check('5.1', 10);
    learner.wait(1);
    await changeSetting('readyBy', learner.today());
    expect(sumMinutes((await readPlan()).open)).toBe(20);
  });

  test('puts all of its new cards before the due ones, whatever the limit on new cards', async () => {
    await passCourse();
    await missCards(40);
    learner.wait(1);
    await changeSetting('newCardsPerDay', 0);
    await changeSetting('readyByModule', '5.3');
    await changeSetting('readyBy', learner.today() + 30);
    const collection = await readCollection();
    const { entries, time } = getReviewQueue(collection);
    expect(entries.map(({ card, isNew }) => [isNew, collection.cards.get(card)!.module])).toEqual(
      Array.from({ length: time.slots }, () => [true, '5.3']),
    );
  });

  test('for a module puts that module’s practice first', async () => {
    await passCourse();
    await changeSetting('readyByModule', '5.3');
    await changeSetting('readyBy', learner.today() + 5);
    expect(getDayWork(await readCollection()).practice[0]).toMatchObject({ concept: { module: '5.3' } });
  });

  test('is on track once the minutes that it names are accepted, even with a backlog of own cards', async () => {
    await importCards({ ...learner.services, newSeed: () => 1 }, numberedCards(100));
    for (const card of (await readCollection()).ownCardIds) await learner.grade(card, 'recall', 'again');
    learner.wait(1);
    await changeSetting('minutesPerDay', 10);
    await changeSetting('readyBy', learner.today() + 27);
    const pace = await readPace();
    await changeSetting('minutesPerDay', pace.kind === 'needsMore' ? pace.minutes : 5);
    expect(await readPace()).toEqual({ kind: 'onTrack' });
  });

  test('names the minutes that it needs, and works them out again after days away', async () => {
    await changeSetting('readyBy', learner.today() + 20);
    const pace = await readPace();
    expect(pace).toEqual({ kind: 'needsMore', minutes: 30 });
    await changeSetting('minutesPerDay', 30);
    await studyFor(2);
    expect(await readPace()).toEqual({ kind: 'onTrack' });
    learner.wait(7);
    expect(await readPace()).toEqual({ kind: 'needsMore', minutes: 50 });
  });

  test('says what the time covers if no setting is enough, which is about what the learner then gets through', async () => {
    await changeSetting('readyBy', learner.today() + 3);
    const pace = await readPace();
    if (pace.kind !== 'outOfReach') throw new Error(pace.kind);
    expect(describeShortfall(pace)).toMatch(new RegExp(`60 minutes.* ${pace.count} of the 28 sections`));
    await changeSetting('minutesPerDay', 60);
    await studyFor(3);
    await learner.finishDay();
    expect(Math.abs(28 - (await readPlan()).deadline!.steps.length - pace.count)).toBeLessThanOrEqual(2);
  });

  test('doesn’t ask for more minutes if only days are missing', async () => {
    await changeSetting('minutesPerDay', 60);
    await studyFor(14);
    await changeSetting('minutesPerDay', 20);
    await changeSetting('readyBy', learner.today());
    // A concept stays mastered without one of its cards.
    await learner.log({ kind: 'cardReset', card: deck.cards[0]!.id });
    expect(await readPace()).toEqual({ kind: 'onTrack' });
    for (const { id, keyConcept } of deck.cards) {
      if (keyConcept === 'latency') await learner.log({ kind: 'cardReset', card: id });
    }
    expect(await readPace()).toEqual({ kind: 'outOfReach', minutes: 20, unit: 'concept', count: 9, of: 10 });
  });

  test('counts today among the study days until its tasks are done, and has only one last day', async () => {
    const readText = async () => formatDeadlineOutlook(await readCollection());
    await changeSetting('readyBy', learner.today() + 13);
    await changeSetting('readyByWeekdays', MONDAY_WEDNESDAY_FRIDAY);
    expect(await readText()).toMatch(/^6 study days/);
    await learner.finishDay();
    expect(await readText()).toMatch(/^5 study days/);
    learner.wait(11);
    expect(await readText()).toContain('last study day');
    learner.wait(1);
    expect([await readText(), (await readPlan()).isDayOff]).toEqual([expect.stringMatching(/^No study days/), true]);
  });

  test('offers revision once its steps are done', async () => {
    await changeSetting('readyBy', learner.today() + 11);
    expect(await readOffers()).not.toContain('cram');
    await passCourse();
    expect(await readOffers()).toEqual(expect.arrayContaining(['cram', 'sheet']));
  });

  test('announces when the plan continues if tomorrow is a day off', async () => {
    await changeSetting('readyBy', learner.today() + 60);
    await changeSetting('readyByWeekdays', MONDAY_WEDNESDAY_FRIDAY);
    await learner.finishDay();
    expect(describeUpcomingPlan((await learner.day()).collection!)).toBe(
      'Your plan continues on Wednesday 25 November.',
    );
  });

  test('for a module directs the course to that module until the date has passed', async () => {
    await learner.take((await readPlan()).step!);
    await changeSetting('readyBy', learner.today());
    await changeSetting('readyByModule', '5.2');
    expect(await readNextStepPath()).toBe(sectionPath(coreSections.find(({ module }) => module === '5.2')!));
    learner.wait(1);
    expect(await readNextStepPath()).toBe(sectionPath(coreSections[1]!));
  });

  test('counts the closing section, unless it’s for a module or the course is passed', async () => {
    const hasClosingStep = async () =>
      (await readPlan()).deadline!.steps.some((step) => step.kind === 'section' && step.section.isClosing);
    await changeSetting('readyBy', learner.today() + 6);
    expect(await hasClosingStep()).toBe(true);
    await changeSetting('readyByModule', modules.at(-1)!.id);
    expect(await hasClosingStep()).toBe(false);
    await changeSetting('readyByModule', '');
    for (const { id } of modules) await learner.check(id, 10);
    expect((await readPlan()).deadline!.steps).toEqual([]);
  });

  test('keeps its days off wherever a day is named, even when only cards are left', async () => {
    await learner.check('5.1', 10);
    await changeSetting('readyByModule', '5.1');
    await changeSetting('readyBy', learner.today() + 27);
    await changeSetting('readyByWeekdays', MONDAY);
    const { id } = listUnstartedCourseCards((await learner.day()).collection!)[0]!;
    await changeSetting('minutesPerDay', 60);
    await learner.finishDay();
    await learner.grade(id, 'review', 'again');
    const collection = (await learner.day()).collection!;
    expect([
      describeUpcomingPlan(collection),
      describeCardReturn(collection, id),
      describeMissedQuestionReturn(collection, id),
      describeNextReview(await unwrapValue(previewGrades(learner.services, id, 1)), 'good'),
    ]).toEqual(['Your plan continues on Monday 30 November.', 'in 7 days', 'in 7 days', 'in 7 days']);
    learner.wait(5);
    const saturday = await learner.day();
    expect(formatDayStatus(saturday)).toBe('Saturday is a day off');
    expect(findUpcomingReview(saturday.collection!)?.today).toBe(saturday.today + 2);
  });

  test('only says that due cards can wait while the learner is on track', async () => {
    await missCards(120);
    learner.wait(1);
    await changeSetting('readyBy', learner.today() + 90);
    await learner.finishDay();
    expect(describeDayOutlook(await learner.day())).toContain('can wait');
    await changeSetting('readyBy', learner.today() + 10);
    expect(describeDayOutlook(await learner.day())).toMatch(/^\d+ more cards are due\.$/);
  });

  test('for a module that no longer exists is ignored', async () => {
    await changeSetting('readyByModule', 'gone');
    await changeSetting('readyBy', learner.today() + 60);
    expect((await readPlan()).deadline).toBeNull();
  });
});
