/** Properties that hold for every day, however the learner studies. These tests use the real course. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createRandom } from '#base/random.ts';
import { getReviewAction } from '#view/features/cards/study-actions.ts';
import { describeUpcomingPlan } from '#view/features/day/outlook-text.ts';
import { hasWeekday } from '#study/planner/deadline-pace.ts';
import { listUnstartedCourseCards, getDeadlineCards } from '#study/planner/new-cards.ts';
import { buildReview } from '#study/planner/review.ts';
import type { SettingName } from '#study/progress/log/settings.ts';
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
const changeSetting = (name: SettingName, value: string | number) =>
  learner.log({ kind: 'settingChanged', name, value });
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
  const redo = (await learner.day()).offers.find((offer) => offer.kind === 'redo');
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
    minutes: fc.constantFrom(2, 5, 15, 60),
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
      await changeSetting('reviewMinutesPerDay', profile.minutes);
      await changeSetting('reviewOn', profile.reviewOn);
      await changeSetting('readyByModule', profile.deadlineModule);
      await changeSetting('readyByWeekdays', profile.weekdays);
      if (profile.deadline > 0) await changeSetting('readyBy', learner.today() + profile.deadline);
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

test('tomorrow’s tasks match what was announced at the end of today', async () => {
  const announcements = new Set<string>();
  /** Reads a count such as "3 sections" or "a check" from an announcement. Returns 0 if the noun isn't mentioned. */
  const parseCount = (announcement: string, noun: string) =>
    Number(new RegExp(`^Tomorrow: [^.]*?(\\d+|a) ${noun}`).exec(announcement)?.[1]?.replace('a', '1') ?? 0);
  const expectTomorrowAsAnnounced = async (daysLater: number) => {
    await learner.finishDay();
    const announcement = describeUpcomingPlan((await learner.day()).collection!);
    announcements.add(announcement);
    // Tomorrow is a day off, so the announcement names the next study day instead.
    if (announcement.startsWith('Your plan continues on')) return learner.wait(daysLater);
    learner.wait(1);
    const { open } = (await learner.day()).plan;
    const kinds = open.flatMap((task) => {
      if (task.kind === 'review') return Array<string>(task.cards).fill('card');
      const entries = task.kind === 'course' ? [task.step, ...task.moreSteps] : [task.practice, ...task.morePractice];
      return entries.map(({ kind }) => kind);
    });
    for (const noun of ['card', 'section', 'check', 'quiz', 'puzzle']) {
      expect([announcement, noun, parseCount(announcement, noun)]).toEqual([
        announcement,
        noun,
        kinds.filter((kind) => kind === noun).length,
      ]);
    }
    learner.wait(daysLater - 1);
  };
  await forAnyLearner(chooseSweepSize(8, 150), async () => {}, expectTomorrowAsAnnounced);
  expect([...announcements].join()).toMatch(/\d sections/);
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

const allWeekdayMasks = Array.from({ length: 127 }, (_, index) => index + 1);
const SUNDAY_ONLY = 0b100_0000;

test.each([...new Set([SUNDAY_ONLY, ...sampleCases(allWeekdayMasks, 3)])])(
  'studying on the weekdays in bit mask %d finishes the steps before the last quarter of 7, 14 and 28 days, whichever of those weekdays comes first',
  async (weekdayMask) => {
    const chosenWeekdays = [0, 1, 2, 3, 4, 5, 6].filter((weekday) => hasWeekday(weekdayMask, weekday));
    for (const days of [7, 14, 28]) {
      for (const firstWeekday of sampleCases(chosenWeekdays, 2)) {
        learner = await createDailyLearner(content);
        learner.wait(firstWeekday);
        await changeSetting('readyBy', learner.today() + days - 1);
        await changeSetting('readyByWeekdays', weekdayMask);
        const chosenDayCount = (days / 7) * chosenWeekdays.length;
        for (let day = firstWeekday, visits = 0; visits < Math.round(0.75 * chosenDayCount); day++) {
          if (hasWeekday(weekdayMask, day % 7)) {
            await learner.finishDay();
            visits++;
          }
          learner.wait(1);
        }
        const { isCoursePassed, sections } = (await learner.day()).rows;
        const unread = [...coreSections, closingSection].filter(
          ({ section }) => !sections.some((row) => row.section === section && row.isRead),
        );
        expect({ days, first: firstWeekday, isCoursePassed, unread }).toEqual({
          days,
          first: firstWeekday,
          isCoursePassed: true,
          unread: [],
        });
      }
    }
  },
);

test('a deadline’s daily share depends on the current settings and the remaining work, not on earlier visits or settings', () => {
  const anyDeadline = fc.record({ days: fc.nat(60), weekdays: fc.nat(127) });
  const setDeadline = async ({ days, weekdays }: { days: number; weekdays: number }) => {
    await changeSetting('readyBy', learner.today() + days);
    await changeSetting('readyByWeekdays', weekdays);
  };
  const getShares = async () => {
    const { plan, collection } = await learner.day();
    return [plan.deadline?.stepsAhead, getDeadlineCards(collection!).perDay];
  };
  const anyVisit = fc.record({ choice: anyDeadline, gapDays: fc.integer({ min: 1, max: 9 }) });
  const property = fc.property(
    fc.array(anyVisit, { minLength: 1, maxLength: 8 }),
    anyDeadline,
    async (visits, finalDeadline) => {
      learner = await createDailyLearner(content);
      for (const [index, { choice, gapDays }] of visits.entries()) {
        await setDeadline(choice);
        await learner.read(coreSections[index]!.module, coreSections[index]!.section);
        learner.wait(gapDays);
      }
      await setDeadline(finalDeadline);
      const sharesAfterVisits = await getShares();
      // Create a second learner who reads the same sections in one day, without any earlier deadlines, and skips to the
      // same date.
      const today = learner.today();

      learner = await createDailyLearner(content);
      for (const { module, section } of coreSections.slice(0, visits.length)) await learner.read(module, section);
      learner.wait(today - learner.today());
      await setDeadline(finalDeadline);
      expect(sharesAfterVisits).toEqual(await getShares());
    },
  );
  return fc.assert(property, { seed: 1, numRuns: chooseSweepSize(20, 300), endOnFailure: true });
});
