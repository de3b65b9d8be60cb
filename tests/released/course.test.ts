/** The course has gained screens and sections since the releases, and some ideas have left its core. */
import { expect, test } from 'vitest';
import type { CheckBank, Deck, DeeperContent, TrackIndex } from '#content/compiled.ts';
import { getMajorRevision } from '#content/revision.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { findNextCourseStep } from '#study/progress/course/next-step.ts';
import { listOutages } from '#study/progress/course/outages.ts';
import { replayLog } from '#study/progress/projections/replay.ts';
import type { CheckRow, PromptRow, SectionRow } from '#study/progress/projections/rows.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import {
  findNextItem,
  getAttemptResult,
  addCheckAnswer,
  replaceRemovedItems,
} from '#study/assessment/check-attempt.ts';
import { createContentService, type ContentService } from '#device/services/content/content-service.ts';
import { checkForeignIds } from '#device/services/content/foreign-ids.ts';
import { createScriptedLearner } from '#tests/support/scripted-learner.ts';
import { listCardIdsToStart, readReview } from '#tests/support/read-review.ts';
import { buildStandingFromRows } from '#tests/support/standing.ts';
import { getPinnedFiles } from '#tests/support/pinned-course.ts';
import { linesOf, releases, sample } from './samples.ts';

const files = getPinnedFiles();
const deck = files.get('cards') as Deck;

const rows = releases.flatMap((release) => {
  const lines = linesOf(sample(`backup-${release}.jsonl`)).slice(1);
  const log = lines.map((line) => JSON.parse(line) as LogEvent);
  return [...replayLog(log, fsrs)];
});
const rowsOf = (kind: string) => rows.filter(([subject]) => subject.startsWith(`${kind}:`)).map(([, row]) => row);
const attempts = rowsOf('check') as CheckRow[];

test('a module that was passed in a release is not offered again', () => {
  const passes = attempts.filter(({ result }) => result?.passed);
  const read = (rowsOf('section') as SectionRow[]).filter(({ isRead }) => isRead);
  expect(new Set(passes.map(({ module }) => module))).toEqual(new Set(['5.1', '5.2', '5.3']));
  const { modules } = files.get('track') as TrackIndex;
  const firstTwo = passes.filter(({ module }) => module !== '5.3');
  expect(findNextCourseStep(modules, buildStandingFromRows(modules, read, firstTwo))).toMatchObject({
    module: { id: '5.3' },
  });
  expect(findNextCourseStep(modules, buildStandingFromRows(modules, read, passes))).toBeNull();
});

test('nothing that was read or asked in a release is taken for another course, even if it was removed since', async () => {
  const content = createContentService(new Set(files.keys()), async (name) => files.get(name));
  const asked = attempts.flatMap(({ items }) => items);
  const read = (rowsOf('section') as SectionRow[]).map(({ section }) => section);
  expect(await checkForeignIds([...asked, ...read], content)).toBe('none');
  expect(await checkForeignIds([...asked, 'changing-shape'], content)).toBe('some');
});

test('an outage that was finished in a release stays finished', () => {
  const finished = listOutages(deck.incidents, rowsOf('prompt') as PromptRow[]).filter(({ isDone }) => isDone);
  expect(finished.map(({ path }) => path)).toContain('/outages/zalando-2019/');
});

const bankOf = (module: string) => files.get(`check-${module}`) as CheckBank;
const deeperItemsOf = (module: string) => (files.get(`optional/deeper-${module}`) as DeeperContent).bank.items;
const rightly = { response: { kind: 'single', chosen: 'a' }, isRight: true, score: 1, confidence: 'sure' } as const;

function finished(open: CheckRow): CheckRow {
  const bank = bankOf(open.module);
  let attempt = open;
  for (let item; (item = findNextItem(replaceRemovedItems(attempt, bank), bank));) {
    attempt = addCheckAnswer(attempt, { ...rightly, item: item.id, objective: item.objective });
  }
  return attempt;
}

test('a finished attempt of a release keeps its score, wherever its questions are now', () => {
  const ended = attempts.filter(({ result }) => result !== null);
  expect(ended).not.toEqual([]);
  for (const attempt of ended) {
    const { right, of, passed } = attempt.result!;
    const bank = bankOf(attempt.module);
    for (const items of [bank.items, []]) {
      expect(replaceRemovedItems(attempt, { ...bank, items })).toBe(attempt);
      expect(getAttemptResult(attempt)).toMatchObject({ right, of, passed });
    }
  }
});

test.each(['5.1', '5.2', '5.3'])(
  'an open check of %s keeps its answers if all its questions have moved deeper',
  (module) => {
    const items = deeperItemsOf(module).slice(0, 10);
    const answers = items.slice(0, 4).map(({ id, objective }) => ({ ...rightly, item: id, objective }));
    const open = { attempt: 'open', module, items: items.map(({ id }) => id), answers, startedAt: 0, result: null };
    const attempt = finished(open);
    expect(attempt.answers.slice(0, 4)).toEqual(answers);
    expect(getAttemptResult(attempt)).toMatchObject({ right: 10, of: 10, passed: true });
  },
);

test('a check that a release has drawn still asks twice about each objective, whichever questions were replaced', () => {
  const drawn = attempts.filter(({ items }) => items.length === 10);
  expect(drawn).not.toEqual([]);
  for (const stored of drawn) {
    const { answers } = finished({ ...stored, answers: [], result: null });
    expect(
      bankOf(stored.module).objectives.map(({ id }) => answers.filter(({ objective }) => objective === id).length),
      stored.attempt,
    ).toEqual([2, 2, 2, 2, 2]);
  }
});

const moved = ['overload-with-backoff-and-jitter', 'devices-return-after-exact-waits'];

test('a check that a release has drawn can be passed, even with questions that have left the core', () => {
  const drawn = attempts.filter(({ items }) => items.length === 10);
  const withMoved = drawn
    .filter(({ module }) => module === '5.1')
    .map((attempt) => ({
      ...attempt,
      items: [...moved, ...attempt.items.filter((id) => !moved.includes(id))].slice(0, 10),
    }));
  expect(withMoved).not.toEqual([]);
  for (const stored of [...drawn, ...withMoved]) {
    const attempt = finished({ ...stored, answers: [], result: null });
    expect(getAttemptResult(attempt), stored.attempt).toMatchObject({ right: 10, passed: true });
  }
});

test.each<[string, number]>([
  ['three-laws-of-a-merge', 1],
  ['diverged-leader-postgresql', 2],
  ['sticky-session-ends', 1],
  ['two-phase-set-is-final', 1],
  ['cart-with-a-row-each', 1],
])('the card %s has left the core, and keeps its schedule although its new section is unread', async (card, major) => {
  const content = { deck: async () => deck, track: async () => files.get('track') } as ContentService;
  const learner = createScriptedLearner(content, { at: Date.UTC(2026, 11, 26, 12), offset: 0 });
  learner.goTo(30);
  await learner.grade(card, major, 'recall', 'good');
  learner.goTo(0);
  const { entries, collection } = await readReview(learner.services);
  const toStart = listCardIdsToStart(collection);
  expect(deck.cards.find(({ id }) => id === card)?.isDeeper).toBe(true);
  expect(entries.map((entry) => entry.card)).toEqual([card]);
  expect(toStart).not.toContain(card);
});

test('every card of a deeper section keeps its schedule, so it does not matter which of them were in the core', async () => {
  const learner = createScriptedLearner(
    { deck: async () => deck, track: async () => files.get('track') } as ContentService,
    {
      at: Date.UTC(2026, 11, 26),
      offset: 0,
    },
  );
  const deeper = deck.cards.filter(({ isDeeper }) => isDeeper);
  learner.goTo(30);
  for (const card of deeper) await learner.grade(card.id, getMajorRevision(card), 'recall', 'good');
  const seen = new Set<string>();
  // A day has only so many reviews, and it asks only one of the cards that give each other away.
  for (let daysAgo = 20; daysAgo > 0; daysAgo--) {
    learner.goTo(daysAgo);
    const { entries, collection } = await readReview(learner.services);
    const toStart = listCardIdsToStart(collection);
    expect(deeper.filter(({ id }) => toStart.includes(id))).toEqual([]);
    for (const { card } of entries) seen.add(card);
    await learner.review('easy');
  }
  expect(seen).toEqual(new Set(deeper.map(({ id }) => id)));
});
