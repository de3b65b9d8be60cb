/** What holds for every day, however the learner studies, on the real course. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createRandom } from '#base/random.ts';
import { getReviewAction } from '#view/features/cards/study-actions.ts';
import { describeUpcomingPlan } from '#view/features/day/outlook-text.ts';
import { hasWeekday } from '#study/planner/deadline-pace.ts';
import { listUnstartedCourseCards, getDeadlineCards } from '#study/planner/new-cards.ts';
import { buildReview } from '#study/planner/review.ts';
import type { SettingName } from '#study/progress/log/settings.ts';
import { filterCards, emptyCardFilter } from '#device/services/cards/card-filter.ts';
import { readCardList } from '#device/services/cards/card-list.ts';
import { countCardsByDeck } from '#device/services/cards/decks.ts';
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
const placesOf = (part: 'sections' | 'deeper') =>
  modules.flatMap((module) => module[part].map(({ id }) => ({ module: module.id, section: id })));
const core = placesOf('sections');
const closing = { module: '5.3', section: 'six-questions-for-a-checkout' };

let learner: DailyLearner;
const asked = async () => buildReview((await learner.day()).collection!).entries.map(({ card }) => card);
const set = (name: SettingName, value: string | number) => learner.log({ kind: 'settingChanged', name, value });
const postpone = (card: string) => learner.log({ kind: 'cardBuried', card, until: learner.today() + 1 });
/** The files overlap, so some cards are in several imports. */
const importFile = (number: number) =>
  importCards(
    { ...learner.services, newSeed: () => number },
    numberedCards(30).slice(number % 20, (number % 20) + 12),
    'mine',
    `file-${number}.csv`,
  );
const takeNextStep = async (right: number) => {
  const { step } = (await learner.day()).plan;
  if (step) await learner.take(step, right);
};
const takeRedo = async () => {
  const redo = (await learner.day()).offers.find((offer) => offer.kind === 'redo');
  if (redo) await learner.read(redo.module.id, redo.section.id);
};

const places = [...core, ...placesOf('deeper'), closing, closing, closing];
const pick = <Each>(list: readonly Each[], number: number): Each => list[number % list.length]!;
const withCard = async (act: (card: string) => Promise<unknown>) => Promise.all((await asked()).slice(0, 1).map(act));
const works: readonly ((number: number) => Promise<unknown>)[] = [
  (number) => learner.read(pick(places, number).module, pick(places, number).section),
  (number) => learner.log({ kind: 'sectionReached', ...pick(places, number), screen: number % 3 }),
  (number) => learner.skip(pick(modules, number).id),
  (number) => learner.check(pick(modules, number).id, pick([3, 7, 8, 10], number), pick([10, 10, 10, 3, 0], number)),
  (number) => learner.log({ kind: 'conceptKept', concept: pick(deck.cards, number).concept }),
  (number) =>
    learner.log({
      kind: 'promptAnswered',
      prompt: pick(deck.extraSteps, number).steps[0]!,
      choice: 'a',
      isRight: true,
    }),
  (number) =>
    learner.log({
      ...{ kind: 'puzzleSolved', puzzle: pick(puzzles, number).id, round: 'one', rung: 'alone', by: 'moves' },
      ...{ hints: 0, wrongClaims: 0, moves: 1, isClean: true, cards: [pick(deck.cards, number).id] },
    }),
  (number) => learner.grade(pick(deck.cards, number).id, 'recall'),
  (number) => learner.addCard(`own${number}`),
  (number) => learner.review(number % 7),
  () => withCard((card) => learner.grade(card, 'review', 'again')),
  () => withCard(postpone),
  () => withCard((card) => learner.log({ kind: 'cardSuspended', card })),
  (number) => takeNextStep(pick([6, 9], number)),
  (number) => takeNextStep(pick([6, 9], number)),
  takeRedo,
];
const anyWork = fc.noBias(fc.tuple(fc.nat(works.length - 1), fc.nat(9999)));
const anyDay = fc.record({
  imported: fc.option(fc.nat(9999), { freq: 2 }),
  before: fc.array(anyWork, { maxLength: 2 }),
  after: fc.array(anyWork, { minLength: 3, maxLength: 6 }),
  daysLater: fc.constantFrom(1, 1, 1, 2, 20),
});
const anyStart = fc.noBias(
  fc.record({
    seed: fc.nat(),
    minutes: fc.constantFrom(2, 5, 15, 60),
    reviewOn: fc.constantFrom('everyDay', 'everyDay', 'thursday'),
    hasPassed: fc.constantFrom(false, false, true),
    hasImports: fc.boolean(),
    deadline: fc.constantFrom(0, 0, 0, 3, 9, 14, 60),
    deadlineModule: fc.constantFrom('', '', '5.2'),
    weekdays: fc.oneof(fc.constant(0), fc.nat(127)),
  }),
);

/** Lets random learners study for eight visits each. `look` is called whenever they've done something. */
function forAnyLearner(
  runs: number,
  look: (wasDone: boolean) => Promise<void>,
  lookAtNight?: (daysLater: number) => Promise<void>,
) {
  const law = fc.asyncProperty(anyStart, fc.array(anyDay, { minLength: 8, maxLength: 8 }), async (start, days) => {
    const random = createRandom(start.seed);
    learner = await createDailyLearner(content, () => (random() < 0.8 ? 'good' : 'again'));
    await set('reviewMinutesPerDay', start.minutes);
    await set('reviewOn', start.reviewOn);
    await set('readyByModule', start.deadlineModule);
    await set('readyByWeekdays', start.weekdays);
    if (start.deadline > 0) await set('readyBy', learner.today() + start.deadline);
    for (const { id } of start.hasPassed ? modules : []) await learner.check(id, 10);
    learner.wait(Number(start.hasPassed));
    for (const { imported, before, after, daysLater } of days) {
      if (start.hasImports && imported !== null) await importFile(imported);
      for (const [work, number] of before) await works[work]!(number);
      await look(false);
      await learner.finishDay(undefined, start.seed % 3 === 0 ? 6 : 9);
      const { isDone } = await learner.day();
      for (const [work, number] of after) {
        await works[work]!(number);
        await look(isDone);
      }
      await (lookAtNight ? lookAtNight(daysLater) : learner.wait(daysLater));
    }
  });
  return fc.assert(law, { seed: 1, numRuns: runs, endOnFailure: true });
}

test('a finished day stays finished, whatever is studied next, also under a deadline', async () => {
  const looks = { all: 0, underDeadline: 0 };
  await forAnyLearner(chooseSweepSize(20, 300), async (wasDone) => {
    if (!wasDone) return;
    const { open, deadline } = (await learner.day()).plan;
    expect(open).toEqual([]);
    looks.all++;
    looks.underDeadline += Number(deadline !== null);
  });
  expect([looks.all > 400, looks.underDeadline > 60]).toEqual([true, true]);
});

test('the decks add up to all cards and to Today’s review, and each button reviews its deck’s share', async () => {
  let askedInAll = 0;
  await forAnyLearner(chooseSweepSize(8, 150), async () => {
    const review = (await learner.day()).plan.open.find((task) => task.kind === 'review');
    const today = review ? review.cards + review.retries : 0;
    askedInAll += today;
    const list = await unwrapValue(readCardList(learner.services));
    const decks = countCardsByDeck(list);
    const shown = [
      'deeper',
      'written',
      ...keyConcepts.map(({ id }) => `concept:${id}`),
      ...list.imports.map(({ id }) => `import:${id}`),
    ];
    const sumOf = (count: 'today' | 'cards') => shown.reduce((sum, id) => sum + (decks.get(id)?.[count] ?? 0), 0);
    expect([sumOf('today'), sumOf('cards')]).toEqual([today, filterCards(list, emptyCardFilter).length]);
    expect(filterCards(list, { ...emptyCardFilter, show: 'due' })).toHaveLength(today);
    for (const [id, count] of [
      ['', today],
      ...shown.map((each) => [each, decks.get(each)?.today ?? 0] as const),
    ] as const) {
      const label = getReviewAction(list, { ...emptyCardFilter, deck: id })?.label ?? '';
      expect(label).toMatch(count > 0 ? new RegExp(`^Review (up to )?${count} cards?$`) : /^(Study \d+ more cards?)?$/);
    }
  });
  expect(askedInAll).toBeGreaterThan(200);
});

test('tomorrow asks for what a finished day has announced', async () => {
  const announced = new Set<string>();
  const countIn = (words: string, noun: string) =>
    Number(new RegExp(`^Tomorrow: [^.]*?(\\d+|a) ${noun}`).exec(words)?.[1]?.replace('a', '1') ?? 0);
  const compare = async (daysLater: number) => {
    await learner.finishDay();
    const words = describeUpcomingPlan((await learner.day()).collection!);
    announced.add(words);
    // Tomorrow is a day off, so the plan names its next day instead.
    if (words.startsWith('Your plan continues on')) return learner.wait(daysLater);
    learner.wait(1);
    const { open } = (await learner.day()).plan;
    const kinds = open.flatMap((task) =>
      task.kind === 'review'
        ? Array<string>(task.cards).fill('card')
        : [task.step, ...task.moreSteps].map(({ kind }) => kind),
    );
    for (const noun of ['card', 'section', 'check']) {
      expect([words, noun, countIn(words, noun)]).toEqual([words, noun, kinds.filter((kind) => kind === noun).length]);
    }
    learner.wait(daysLater - 1);
  };
  await forAnyLearner(chooseSweepSize(8, 150), async () => {}, compare);
  expect([...announced].join()).toMatch(/\d sections/);
});

const rhythms = Array.from({ length: 14 }, (_, index) => index + 1);

test.each([...new Set([7, ...sampleCases(rhythms, 3)])])(
  'studying every %d days starts every main card in the end',
  (daysApart) => {
    const law = fc.asyncProperty(fc.nat(), fc.constantFrom(0, 0.1, 0.35), async (seed, misses) => {
      const random = createRandom(seed);
      learner = await createDailyLearner(content, () => (random() < misses ? 'again' : 'good'));
      const unseen = async () => listUnstartedCourseCards((await learner.day()).collection!).length;
      for (let visit = 0; visit < 90 && (await unseen()) > 0; visit++) {
        await learner.finishDay();
        learner.wait(daysApart);
      }
      expect(await unseen()).toBe(0);
    });
    return fc.assert(law, { seed: daysApart, numRuns: chooseSweepSize(1, 6), endOnFailure: true });
  },
);

const allPatterns = Array.from({ length: 127 }, (_, index) => index + 1);
const SUNDAY_ONLY = 0b100_0000;

test.each([...new Set([SUNDAY_ONLY, ...sampleCases(allPatterns, 3)])])(
  'studying on the chosen weekdays %d meets deadlines of 7, 14 and 28 days, from whichever of them it starts',
  async (pattern) => {
    const firstDays = [0, 1, 2, 3, 4, 5, 6].filter((weekday) => hasWeekday(pattern, weekday));
    for (const days of [7, 14, 28]) {
      for (const first of sampleCases(firstDays, 2)) {
        learner = await createDailyLearner(content);
        learner.wait(first);
        await set('readyBy', learner.today() + days - 1);
        await set('readyByWeekdays', pattern);
        for (let day = first; day < first + days; day++) {
          if (hasWeekday(pattern, day % 7)) await learner.finishDay();
          learner.wait(1);
        }
        const { isCoursePassed, sections } = (await learner.day()).rows;
        const unread = core.filter(({ section }) => !sections.some((row) => row.section === section && row.isRead));
        expect({ days, first, isCoursePassed, unread }).toEqual({ days, first, isCoursePassed: true, unread: [] });
      }
    }
  },
);

test('a deadline’s daily share depends on the settings and on what’s left, and not on earlier visits or settings', () => {
  const anyChoice = fc.record({ days: fc.nat(60), weekdays: fc.nat(127) });
  const choose = async ({ days, weekdays }: { days: number; weekdays: number }) => {
    await set('readyBy', learner.today() + days);
    await set('readyByWeekdays', weekdays);
  };
  const getShares = async () => {
    const { plan, collection } = await learner.day();
    return [plan.deadline?.stepsAhead, getDeadlineCards(collection!).perDay];
  };
  const anyVisit = fc.record({ choice: anyChoice, gapDays: fc.integer({ min: 1, max: 9 }) });
  const law = fc.asyncProperty(fc.array(anyVisit, { minLength: 1, maxLength: 8 }), anyChoice, async (visits, last) => {
    learner = await createDailyLearner(content);
    for (const [index, { choice, gapDays }] of visits.entries()) {
      await choose(choice);
      await learner.read(core[index]!.module, core[index]!.section);
      learner.wait(gapDays);
    }
    await choose(last);
    const sharesAfterVisits = await getShares();
    const today = learner.today();

    learner = await createDailyLearner(content);
    for (const { module, section } of core.slice(0, visits.length)) await learner.read(module, section);
    learner.wait(today - learner.today());
    await choose(last);
    expect(sharesAfterVisits).toEqual(await getShares());
  });
  return fc.assert(law, { seed: 1, numRuns: chooseSweepSize(20, 300), endOnFailure: true });
});
