/** What holds for every day, however the learner studies, on the real course. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { randomFrom } from '#base/random.ts';
import { reviewAction } from '#features/cards/study-actions.ts';
import { comingWords } from '#features/day/left-words.ts';
import { cardsToStart } from '#planner/new-cards.ts';
import { reviewOf } from '#planner/review.ts';
import type { SettingName } from '#progress/log/settings.ts';
import { filterCards, noFilter } from '#services/cards/card-filter.ts';
import { readCardList } from '#services/cards/card-list.ts';
import { countDecks } from '#services/cards/decks.ts';
import { createDailyLearner, type DailyLearner } from '#tests/support/daily-learner.ts';
import { importCards, numberedCards } from '#tests/support/own-cards.ts';
import { valueOf } from '#tests/support/stores.ts';
import { sampleOf, sampleOrWhole } from '#tests/support/sweep.ts';
import { pinnedContent } from '#tests/support/pinned-course.ts';

const content = pinnedContent();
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
const asked = async () => reviewOf((await learner.day()).collection!).entries.map(({ card }) => card);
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
  }),
);

/** Lets random learners study for eight visits each. `look` is called whenever they've done something. */
function forAnyLearner(
  runs: number,
  look: (wasDone: boolean) => Promise<void>,
  lookAtNight?: (daysLater: number) => Promise<void>,
) {
  const law = fc.asyncProperty(anyStart, fc.array(anyDay, { minLength: 8, maxLength: 8 }), async (start, days) => {
    const random = randomFrom(start.seed);
    learner = await createDailyLearner(content, () => (random() < 0.8 ? 'good' : 'again'));
    await set('reviewMinutesPerDay', start.minutes);
    await set('reviewOn', start.reviewOn);
    await set('readyByModule', start.deadlineModule);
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
  await forAnyLearner(sampleOrWhole(20, 300), async (wasDone) => {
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
  await forAnyLearner(sampleOrWhole(8, 150), async () => {
    const review = (await learner.day()).plan.open.find((task) => task.kind === 'review');
    const today = review ? review.cards + review.retries : 0;
    askedInAll += today;
    const list = await valueOf(readCardList(learner.services));
    const decks = countDecks(list);
    const shown = [
      'deeper',
      'written',
      ...keyConcepts.map(({ id }) => `concept:${id}`),
      ...list.imports.map(({ id }) => `import:${id}`),
    ];
    const sumOf = (count: 'today' | 'cards') => shown.reduce((sum, id) => sum + (decks.get(id)?.[count] ?? 0), 0);
    expect([sumOf('today'), sumOf('cards')]).toEqual([today, filterCards(list, noFilter).length]);
    expect(filterCards(list, { ...noFilter, show: 'due' })).toHaveLength(today);
    for (const [id, count] of [
      ['', today],
      ...shown.map((each) => [each, decks.get(each)?.today ?? 0] as const),
    ] as const) {
      const label = reviewAction(list, { ...noFilter, deck: id })?.label ?? '';
      expect(label).toMatch(count > 0 ? new RegExp(`^Review ${count} cards?$`) : /^(Study \d+ more cards?)?$/);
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
    const words = comingWords((await learner.day()).collection!);
    announced.add(words);
    learner.wait(1);
    const { open } = (await learner.day()).plan;
    const kinds = open.flatMap((task) =>
      task.kind === 'review'
        ? Array<string>(task.cards).fill('card')
        : [task.step, ...task.moreSteps].map(({ kind }) => kind),
    );
    for (const noun of ['card', 'section', 'check'])
      expect([words, noun, countIn(words, noun)]).toEqual([words, noun, kinds.filter((kind) => kind === noun).length]);
    learner.wait(daysLater - 1);
  };
  await forAnyLearner(sampleOrWhole(8, 150), async () => {}, compare);
  expect([...announced].join()).toMatch(/\d sections/);
});

const rhythms = Array.from({ length: 14 }, (_, index) => index + 1);

test.each([...new Set([7, ...sampleOf(rhythms, 3)])])(
  'studying every %d days starts every main card in the end',
  (daysApart) => {
    const law = fc.asyncProperty(fc.nat(), fc.constantFrom(0, 0.1, 0.35), async (seed, misses) => {
      const random = randomFrom(seed);
      learner = await createDailyLearner(content, () => (random() < misses ? 'again' : 'good'));
      const unseen = async () => cardsToStart((await learner.day()).collection!).length;
      for (let visit = 0; visit < 90 && (await unseen()) > 0; visit++) {
        await learner.finishDay();
        learner.wait(daysApart);
      }
      expect(await unseen()).toBe(0);
    });
    return fc.assert(law, { seed: daysApart, numRuns: sampleOrWhole(1, 6), endOnFailure: true });
  },
);

/** Each pattern lists its days of the week, with Monday as 0. */
const patterns = Array.from({ length: 127 }, (_, index) =>
  [0, 1, 2, 3, 4, 5, 6].filter((day) => ((index + 1) >> day) & 1).join(''),
);

test.each([...new Set(['56', '15', ...sampleOf(patterns, 3)])])(
  'studying on weekdays %s meets a deadline 27 days after the first visit, whichever of them that is',
  async (pattern) => {
    const weekdays = Array.from(pattern, Number);
    for (const first of weekdays) {
      learner = await createDailyLearner(content);
      learner.wait(first);
      await set('readyBy', learner.today() + 27);
      for (let day = first; day <= first + 27; day++) {
        if (weekdays.includes(day % 7)) await learner.finishDay();
        learner.wait(1);
      }
      const { isCoursePassed, sections } = (await learner.day()).rows;
      const unread = core.filter(({ section }) => !sections.some((row) => row.section === section && row.isRead));
      expect({ first, isCoursePassed, unread }).toEqual({ first, isCoursePassed: true, unread: [] });
    }
  },
);
