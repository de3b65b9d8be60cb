/** Properties that hold for every day, however the learner studies. These tests use the real course. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createRandom } from '#base/random.ts';
import { getReviewAction } from '#view/features/cards/study-actions.ts';
import { describeUpcomingPlan } from '#view/features/day/outlook-text.ts';
import { type DayPlan, listMovedWork } from '#study/planner/day-plan.ts';
import { sumMinutes } from '#study/planner/fit-work.ts';
import { getCurrentCard, gradeCurrentCard, startSession } from '#study/scheduling/session.ts';
import { listUnstartedCourseCards } from '#study/planner/new-cards.ts';
import { buildReview } from '#study/planner/review.ts';
import { filterCards, emptyCardFilter } from '#study/cards/card-filter.ts';
import { readCardList } from '#device/services/cards/read-card-list.ts';
import { countCardsByDeck } from '#study/cards/decks.ts';
import { createDailyLearner, type DailyLearner } from '#tests/support/daily-learner.ts';
import { importCards, numberedCards } from '#tests/support/own-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { sampleCases, chooseSweepSize } from '#tests/support/sweep.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';

const content = createPinnedContent();
const [{ modules, keyConcepts }, deck, { puzzles }] = await Promise.all([
  content.track(),
  content.deck(),
  content.puzzles(),
]);
const listSectionLocations = (listKey: 'sections' | 'deeper') =>
  modules.flatMap((module) => module[listKey].map(({ id }) => ({ module: module.id, section: id })));
const coreSections = listSectionLocations('sections');
const closingSection = { module: '5.3', section: 'six-questions-for-a-checkout' };

let learner: DailyLearner;
const readReviewCards = async () => buildReview((await learner.day()).collection!).entries.map(({ card }) => card);
const postponeCard = (card: string) => learner.log({ kind: 'cardBuried', card, until: learner.today() + 1 });
/** Imports up to 12 of 30 cards. The files overlap, so some cards belong to several imports. */
const importFile = (seed: number) =>
  importCards(
    { ...learner.services, newSeed: () => seed },
    numberedCards(30).slice(seed % 20, (seed % 20) + 12),
    'mine',
    `file-${seed}.csv`,
  );
const takeNextStep = async (correctCount: number) => {
  const { step } = (await learner.day()).plan;
  if (step) await learner.take(step, correctCount);
};
const takeRedo = async () => {
  const redo = (await learner.day()).offers.flat().find((offer) => offer.kind === 'redo');
  if (redo) await learner.read(redo.module.id, redo.section.id);
};

/** The closing section is repeated so that it's picked more often. */
const sectionLocations = [
  ...coreSections,
  ...listSectionLocations('deeper'),
  closingSection,
  closingSection,
  closingSection,
];
const pick = <Element>(list: readonly Element[], seed: number): Element => list[seed % list.length]!;
/** Runs `action` on the first card in the review, if there is one. */
const withFirstCard = async (action: (card: string) => Promise<unknown>) =>
  Promise.all((await readReviewCards()).slice(0, 1).map(action));
/** Everything a random learner can do. Each action derives its arguments from `seed`. */
const actions: readonly ((seed: number) => Promise<unknown>)[] = [
  (seed) => learner.read(pick(sectionLocations, seed).module, pick(sectionLocations, seed).section),
  (seed) => learner.log({ kind: 'sectionReached', ...pick(sectionLocations, seed), screen: seed % 3 }),
  (seed) => learner.skip(pick(modules, seed).id),
  (seed) => learner.check(pick(modules, seed).id, pick([3, 7, 8, 10], seed), pick([10, 10, 10, 3, 0], seed)),
  (seed) => learner.log({ kind: 'conceptKept', concept: pick(deck.cards, seed).concept }),
  (seed) =>
    learner.log({
      kind: 'promptAnswered',
      prompt: pick(deck.extraSteps, seed).steps[0]!,
      choice: 'a',
      isRight: true,
    }),
  (seed) =>
    learner.log({
      ...{ kind: 'puzzleSolved', puzzle: pick(puzzles, seed).id, round: 'one', rung: 'alone', by: 'moves' },
      ...{ hints: 0, wrongClaims: 0, moves: 1, isClean: true, cards: [pick(deck.cards, seed).id] },
    }),
  (seed) => learner.grade(pick(deck.cards, seed).id, 'recall'),
  (seed) => learner.addCard(`own${seed}`),
  (seed) => learner.review(seed % 7),
  () => withFirstCard((card) => learner.grade(card, 'review', 'again')),
  () => withFirstCard(postponeCard),
  () => withFirstCard((card) => learner.log({ kind: 'cardSuspended', card })),
  (seed) => takeNextStep(pick([6, 9], seed)),
  (seed) => takeNextStep(pick([6, 9], seed)),
  takeRedo,
  (seed) => learner.quiz(pick(keyConcepts, seed).id, (index) => index < pick([2, 4, 5], seed)),
  (seed) => learner.quiz(undefined, (index) => index % pick([2, 7], seed) > 0),
  (seed) => learner.answerCase(() => seed % 2 === 0),
  (seed) => learner.solve(pick(puzzles, seed)),
  async () => {
    const task = (await learner.day()).plan.open.find((openTask) => openTask.kind === 'practice');
    if (task) await learner.log({ kind: 'practicePostponed', topic: task.practice.topic });
  },
];
/** An index into `actions`, and the seed to call that action with. */
const anyAction = fc.noBias(fc.tuple(fc.nat(actions.length - 1), fc.nat(9999)));
const anyDay = fc.record({
  /** The seed of a file to import, if any. */
  imported: fc.option(fc.nat(9999), { freq: 2 }),
  /** The actions before the learner finishes the day's tasks. `after` has those that follow. */
  before: fc.array(anyAction, { maxLength: 2 }),
  after: fc.array(anyAction, { minLength: 3, maxLength: 6 }),
  daysLater: fc.constantFrom(1, 1, 1, 2, 20),
});
const anyLearnerProfile = fc.noBias(
  fc.record({
    seed: fc.nat(),
    minutes: fc.constantFrom(5, 7, 10, 20, 60),
    reviewOn: fc.constantFrom('everyDay', 'everyDay', 'thursday'),
    hasPassed: fc.constantFrom(false, false, true),
    hasImports: fc.boolean(),
    /** The number of days until the deadline, or 0 for none. */
    deadline: fc.constantFrom(0, 0, 0, 3, 9, 14, 60),
    deadlineModule: fc.constantFrom('', '', '5.2'),
    /** A bit mask of the chosen weekdays, with Monday as the lowest bit. */
    weekdays: fc.oneof(fc.constant(0), fc.nat(127)),
  }),
);

/**
 * Simulates `runCount` random learners for eight visits each. `check` is called with `false` before the day's tasks.
 * It's called again after each action that follows the tasks, with whether the tasks left the day finished. If `endDay`
 * is given, it has to advance the clock.
 */
function forAnyLearner(
  runCount: number,
  check: (wasDone: boolean) => Promise<void>,
  endDay?: (daysLater: number) => Promise<void>,
) {
  const property = fc.property(
    anyLearnerProfile,
    fc.array(anyDay, { minLength: 8, maxLength: 8 }),
    async (profile, days) => {
      const random = createRandom(profile.seed);
      learner = await createDailyLearner(content, () => (random() < 0.8 ? 'good' : 'again'));
      await learner.set('minutesPerDay', profile.minutes);
      await learner.set('reviewOn', profile.reviewOn);
      await learner.set('readyByModule', profile.deadlineModule);
      await learner.set('readyByWeekdays', profile.weekdays);
      if (profile.deadline > 0) await learner.set('readyBy', learner.today() + profile.deadline);
      for (const { id } of profile.hasPassed ? modules : []) await learner.check(id, 10);
      // A learner who has passed the course starts on the day after their checks.
      learner.wait(Number(profile.hasPassed));
      for (const { imported, before, after, daysLater } of days) {
        if (profile.hasImports && imported !== null) await importFile(imported);
        for (const [actionIndex, seed] of before) await actions[actionIndex]!(seed);
        await check(false);
        // A third of the learners fail the checks in their tasks with 6 out of 10, and the rest pass with 9.
        await learner.finishDay(undefined, profile.seed % 3 === 0 ? 6 : 9);
        const { isDone } = await learner.day();
        for (const [actionIndex, seed] of after) {
          await actions[actionIndex]!(seed);
          await check(isDone);
        }
        await (endDay ? endDay(daysLater) : learner.wait(daysLater));
      }
    },
  );
  return fc.assert(property, { seed: 1, numRuns: runCount, endOnFailure: true });
}

test('a finished day stays finished, whatever is studied next, even with a deadline', async () => {
  const checkCounts = { all: 0, underDeadline: 0 };
  await forAnyLearner(chooseSweepSize(20, 300), async (wasDone) => {
    if (!wasDone) return;
    const { open, deadline } = (await learner.day()).plan;
    expect(open).toEqual([]);
    checkCounts.all++;
    checkCounts.underDeadline += Number(deadline !== null);
  });
  // Make sure that the random learners reached both cases often enough for the test to mean something.
  expect([checkCounts.all > 400, checkCounts.underDeadline > 60]).toEqual([true, true]);
});

test('the decks’ counts add up to the card total and to Today’s review, and each deck’s button reviews its share', async () => {
  let totalReviewCount = 0;
  await forAnyLearner(chooseSweepSize(8, 150), async () => {
    const review = (await learner.day()).plan.open.find((task) => task.kind === 'review');
    const todayCount = review ? review.cards + review.retries : 0;
    totalReviewCount += todayCount;
    const cardList = await unwrapValue(readCardList(learner.services));
    const countsByDeck = countCardsByDeck(cardList);
    const deckIds = [
      'deeper',
      'written',
      ...keyConcepts.map(({ id }) => `concept:${id}`),
      ...cardList.imports.map(({ id }) => `import:${id}`),
    ];
    const sumAcrossDecks = (countKey: 'today' | 'cards') =>
      deckIds.reduce((sum, id) => sum + (countsByDeck.get(id)?.[countKey] ?? 0), 0);
    expect([sumAcrossDecks('today'), sumAcrossDecks('cards')]).toEqual([
      todayCount,
      filterCards(cardList, emptyCardFilter).length,
    ]);
    expect(filterCards(cardList, { ...emptyCardFilter, show: 'due' })).toHaveLength(todayCount);
    // The empty ID means no deck filter.
    for (const [id, count] of [
      ['', todayCount],
      ...deckIds.map((deckId) => [deckId, countsByDeck.get(deckId)?.today ?? 0] as const),
    ] as const) {
      const label = getReviewAction(cardList, { ...emptyCardFilter, deck: id })?.label ?? '';
      expect(label).toMatch(count > 0 ? new RegExp(`^Review (up to )?${count} cards?$`) : /^(Study \d+ more cards?)?$/);
    }
  });
  expect(totalReviewCount).toBeGreaterThan(200);
});

test('a review that’s reopened after any answer has the cards and the time that the running one had left', async () => {
  let answerCount = 0;
  const random = createRandom(1);
  await forAnyLearner(chooseSweepSize(15, 100), async () => {
    const { plan, collection } = await learner.day();
    if (plan.open[0]?.kind !== 'review') return;
    const { entries, leftMs } = buildReview(collection!);
    let session = startSession(entries, leftMs);
    for (let entry = getCurrentCard(session); entry; entry = getCurrentCard(session)) {
      const elapsedMs = pick([3000, 8000, 8000, 45_000, 300_000], Math.floor(random() * 5));
      const grade = await learner.grade(entry.card, 'review', undefined, { elapsedMs });
      session = gradeCurrentCard(session, grade, elapsedMs);
      const reopened = buildReview((await learner.day()).collection!);
      expect([reopened.entries.map(({ card }) => card).sort(), reopened.leftMs]).toEqual([
        session.waiting.map(({ card }) => card).sort(),
        session.leftMs,
      ]);
      answerCount++;
    }
  });
  expect(answerCount).toBeGreaterThan(200);
});

test('the morning’s work is always either finished, open or said to have moved, however slow the review is', async () => {
  const random = createRandom(1);
  const countOpenWork = ({ open }: DayPlan) =>
    open.flatMap((task) =>
      task.kind === 'review' ? [] : [task, ...(task.kind === 'course' ? task.moreSteps : task.morePractice)],
    ).length;
  let movedTotal = 0;
  const followSlowly = async (daysLater: number) => {
    learner.wait(daysLater);
    let expectedCount = countOpenWork((await learner.day()).plan);
    for (let [task] = (await learner.day()).plan.open; task;) {
      if (task.kind === 'review' && task.cards > 0) {
        const elapsedMs = pick([20_000, 30_000, 60_000], Math.floor(random() * 3));
        await withFirstCard((card) => learner.grade(card, 'review', undefined, { elapsedMs }));
      } else if (task.kind === 'review') await learner.review();
      else {
        await (task.kind === 'course' ? learner.take(task.step) : learner.practise(task.practice));
        expectedCount--;
      }
      const { plan, collection } = await learner.day();
      const movedCount = listMovedWork(collection!).length;
      // Passing a check removes its module's unread sections, and finishing practice can bring a shorter piece forward.
      const count = countOpenWork(plan) + movedCount;
      const isCheck = task.kind === 'course' && task.step.kind === 'check';
      if (task.kind === 'review') expect(count).toBe(expectedCount);
      else if (!isCheck) expect(count).toBeGreaterThanOrEqual(expectedCount);
      expectedCount = count;
      movedTotal += movedCount;
      [task] = plan.open;
    }
    learner.wait(1);
  };
  await forAnyLearner(chooseSweepSize(8, 100), async () => {}, followSlowly);
  expect(movedTotal).toBeGreaterThan(100);
});

test('tomorrow takes the minutes that were announced at the end of today', async () => {
  let announcedCount = 0;
  const expectTomorrowAsAnnounced = async (daysLater: number) => {
    await learner.finishDay();
    const announcement = describeUpcomingPlan((await learner.day()).collection!);
    const announcedMinutes = Number(/^Tomorrow .* (\d+) minute/.exec(announcement)?.[1] ?? 0);
    learner.wait(1);
    const { open, isDayOff } = (await learner.day()).plan;
    expect(announcedMinutes).toBe(isDayOff ? 0 : sumMinutes(open));
    announcedCount += Number(announcedMinutes > 0);
    learner.wait(daysLater - 1);
  };
  await forAnyLearner(chooseSweepSize(8, 150), async () => {}, expectTomorrowAsAnnounced);
  expect(announcedCount).toBeGreaterThan(20);
});

const intervalsInDays = Array.from({ length: 14 }, (_, index) => index + 1);

test.each([...new Set([7, ...sampleCases(intervalsInDays, 3)])])(
  'studying every %d days eventually starts every main card',
  (daysApart) => {
    const property = fc.property(fc.nat(), fc.constantFrom(0, 0.1, 0.35), async (seed, missRate) => {
      const random = createRandom(seed);
      learner = await createDailyLearner(content, () => (random() < missRate ? 'again' : 'good'));
      const countUnstartedCards = async () => listUnstartedCourseCards((await learner.day()).collection!).length;
      for (let visit = 0; visit < 90 && (await countUnstartedCards()) > 0; visit++) {
        await learner.finishDay();
        learner.wait(daysApart);
      }
      expect(await countUnstartedCards()).toBe(0);
    });
    return fc.assert(property, { seed: daysApart, numRuns: chooseSweepSize(1, 6), endOnFailure: true });
  },
);
