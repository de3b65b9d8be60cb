/**
 * Checks that progress from earlier releases still works, although the course has since gained screens and sections,
 * and some topics have moved out of its core.
 */
import { expect, test } from 'vitest';
import type { CheckBank, Deck, DeeperContent, TrackIndex } from '#content/compiled.ts';
import { getMajorRevision } from '#content/revision.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { listCourseSteps } from '#study/progress/course/next-step.ts';
import { listOutages } from '#study/progress/course/outages.ts';
import { replayLog } from '#study/progress/projections/replay.ts';
import type { CheckRow, PromptRow, SectionRow } from '#study/progress/projections/rows.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { buildCheck, findItemMetadata, findNextItem } from '#study/assessment/assessment.ts';
import { replaceRemovedItems } from '#study/assessment/substitutes.ts';
import { scoreCheck } from '#tests/support/attempts.ts';
import { createContentService, type ContentService } from '#device/services/content/content-service.ts';
import { loadCourseIdentity } from '#device/services/content/load-course-identity.ts';
import { listContentIds, splitContentIds } from '#study/progress/log/course-identity.ts';
import { createScriptedLearner } from '#tests/support/scripted-learner.ts';
import { listCardIdsToStart, readReview } from '#tests/support/read-review.ts';
import { buildStandingFromRows } from '#tests/support/standing.ts';
import { getPinnedFiles } from '#tests/support/pinned-course.ts';
import { linesOf, releases, sample } from './samples.ts';

const files = getPinnedFiles();
const deck = files.get('cards') as Deck;

const readSampleLog = (release: string) =>
  linesOf(sample(`backup-${release}.jsonl`))
    .slice(1)
    .map((line) => JSON.parse(line) as LogEvent);

const rows = releases.flatMap((release) => [...replayLog(readSampleLog(release), fsrs)]);
const getRowsOfKind = (kind: string) =>
  rows.filter(([subject]) => subject.startsWith(`${kind}:`)).map(([, row]) => row);
const attempts = getRowsOfKind('check') as CheckRow[];

test('a module that was passed in an earlier release isn’t offered again', () => {
  const passedAttempts = attempts.filter(({ result }) => result?.passed);
  const readSections = (getRowsOfKind('section') as SectionRow[]).filter(({ isRead }) => isRead);
  expect(new Set(passedAttempts.map(({ module }) => module))).toEqual(new Set(['5.1', '5.2', '5.3']));
  const { modules } = files.get('track') as TrackIndex;
  const firstTwoModulePasses = passedAttempts.filter(({ module }) => module !== '5.3');
  expect(listCourseSteps(buildStandingFromRows(modules, readSections, firstTwoModulePasses))[0]).toMatchObject({
    module: { id: '5.3' },
  });
  expect(listCourseSteps(buildStandingFromRows(modules, readSections, passedAttempts))).toEqual([]);
});

test.each(releases)(
  'the content in a backup of %s isn’t mistaken for another course’s, even if it’s been removed',
  async (release) => {
    const course = await loadCourseIdentity(
      createContentService(new Set(files.keys()), async (name) => files.get(name)),
    );
    const ids = listContentIds(readSampleLog(release));
    expect(splitContentIds([...ids, 'changing-shape'], course).foreign).toEqual(['changing-shape']);
  },
);

test('an outage that was finished in an earlier release stays finished', () => {
  const finishedOutages = listOutages(deck.incidents, getRowsOfKind('prompt') as PromptRow[]).filter(
    ({ isDone }) => isDone,
  );
  expect(finishedOutages.map(({ path }) => path)).toContain('/outages/zalando-2019/');
});

const getCheckBank = (module: string) => files.get(`check-${module}`) as CheckBank;
const getDeeperItems = (module: string) => (files.get(`optional/deeper-${module}`) as DeeperContent).bank.items;
const correctAnswer = {
  response: { kind: 'single', chosen: 'a' },
  isRight: true,
  score: 1,
  confidence: 'sure',
} as const;

/** Answers all the remaining questions in an attempt correctly. */
function finishAttempt(openAttempt: CheckRow): CheckRow {
  const check = buildCheck(getCheckBank(openAttempt.module));
  let attempt = openAttempt;
  for (let item; (item = findNextItem(replaceRemovedItems(attempt, check), check));) {
    const { objective } = findItemMetadata(item.id, check)!;
    attempt = {
      ...attempt,
      answers: [...attempt.answers, { ...correctAnswer, item: item.id, objective }],
    };
  }
  return attempt;
}

test('a finished attempt from an earlier release keeps its score, even if its questions have moved', () => {
  const finishedAttempts = attempts.filter(({ result }) => result !== null);
  expect(finishedAttempts).not.toEqual([]);
  for (const attempt of finishedAttempts) {
    const bank = getCheckBank(attempt.module);
    for (const items of [bank.items, []]) {
      expect(replaceRemovedItems(attempt, buildCheck({ ...bank, items }))).toBe(attempt);
    }
  }
});

test.each(['5.1', '5.2', '5.3'])(
  'an open check for %s keeps its answers if all its questions have moved to deeper sections',
  (module) => {
    const items = getDeeperItems(module).slice(0, 10);
    const answers = items.slice(0, 4).map(({ id, objective }) => ({ ...correctAnswer, item: id, objective }));
    const openAttempt = {
      attempt: 'open',
      module,
      items: items.map(({ id }) => id),
      answers,
      startedAt: 0,
      result: null,
      day: 0,
    };
    const attempt = finishAttempt(openAttempt);
    expect(attempt.answers.slice(0, 4)).toEqual(answers);
    expect(scoreCheck(attempt)).toMatchObject({ right: 10, of: 10, passed: true });
  },
);

test('a check started in an earlier release still has two questions per objective, even if some were replaced', () => {
  const tenItemAttempts = attempts.filter(({ items }) => items.length === 10);
  expect(tenItemAttempts).not.toEqual([]);
  for (const storedAttempt of tenItemAttempts) {
    const { answers } = finishAttempt({ ...storedAttempt, answers: [], result: null });
    expect(
      getCheckBank(storedAttempt.module).objectives.map(
        ({ id }) => answers.filter(({ objective }) => objective === id).length,
      ),
      storedAttempt.attempt,
    ).toEqual([2, 2, 2, 2, 2]);
  }
});

const movedItemIds = ['overload-with-backoff-and-jitter', 'devices-return-after-exact-waits'];

test('a check started in an earlier release can be passed, even if it has questions that have left the core', () => {
  const tenItemAttempts = attempts.filter(({ items }) => items.length === 10);
  const attemptsWithMovedItems = tenItemAttempts
    .filter(({ module }) => module === '5.1')
    .map((attempt) => ({
      ...attempt,
      items: [...movedItemIds, ...attempt.items.filter((id) => !movedItemIds.includes(id))].slice(0, 10),
    }));
  expect(attemptsWithMovedItems).not.toEqual([]);
  for (const storedAttempt of [...tenItemAttempts, ...attemptsWithMovedItems]) {
    const attempt = finishAttempt({ ...storedAttempt, answers: [], result: null });
    expect(scoreCheck(attempt), storedAttempt.attempt).toMatchObject({ right: 10, passed: true });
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
  const cardIdsToStart = listCardIdsToStart(collection);
  expect(deck.cards.find(({ id }) => id === card)?.isDeeper).toBe(true);
  expect(entries.map((entry) => entry.card)).toEqual([card]);
  expect(cardIdsToStart).not.toContain(card);
});

test('every card in a deeper section keeps its schedule, whether or not it was once in the core', async () => {
  const learner = createScriptedLearner(
    { deck: async () => deck, track: async () => files.get('track') } as ContentService,
    {
      at: Date.UTC(2026, 11, 26),
      offset: 0,
    },
  );
  const deeperCards = deck.cards.filter(({ isDeeper }) => isDeeper);
  learner.goTo(30);
  for (const card of deeperCards) await learner.grade(card.id, getMajorRevision(card), 'recall', 'good');
  const reviewedIds = new Set<string>();
  // This takes several days, because reviews are limited per day, and cards that give each other away are kept apart.
  for (let daysAgo = 20; daysAgo > 0; daysAgo--) {
    learner.goTo(daysAgo);
    const { entries, collection } = await readReview(learner.services);
    const cardIdsToStart = listCardIdsToStart(collection);
    expect(deeperCards.filter(({ id }) => cardIdsToStart.includes(id))).toEqual([]);
    for (const { card } of entries) reviewedIds.add(card);
    await learner.review('easy');
  }
  expect(reviewedIds).toEqual(new Set(deeperCards.map(({ id }) => id)));
});
