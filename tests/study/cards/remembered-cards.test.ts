import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { buildCollection } from '#study/planner/collection.ts';
import { countRememberedCourseCards } from '#study/cards/remembered-cards.ts';
import type { EventBody, LogEvent, ProgressEvent } from '#study/progress/log/event.ts';
import { REMEMBERED_HISTORY_DAYS, extendSpans, endSpans } from '#study/scheduling/remembered-spans.ts';
import { DAY_MS, type StudyDay, toStudyDay } from '#study/scheduling/study-day.ts';
import { buildGradeEvent, buildNextEvent, historyArbitrary, replayCardRow } from '#tests/support/histories.ts';

const START_MS = Date.UTC(2026, 2, 1, 12);
const START_DAY = toStudyDay({ at: START_MS, offset: 0 });
const cardIds = ['lease', 'fencing', 'quorum'];

const anyStep = fc.record({
  card: fc.constantFrom(...cardIds),
  action: fc.constantFrom('good', 'good', 'good', 'hard', 'easy', 'again', 'again', 'reset'),
  daysLater: fc.constantFrom(0, 0, 1, 1, 3, 16, 40),
});
type Step = typeof anyStep extends fc.Arbitrary<infer Value> ? Value : never;

function buildLog(steps: readonly Step[]): readonly ProgressEvent[] {
  const log: ProgressEvent[] = [];
  let timeMs = START_MS;
  for (const { card, action, daysLater } of steps) {
    timeMs += daysLater * DAY_MS + 1000;
    const body: EventBody =
      action === 'reset' ? { kind: 'cardReset', card } : buildGradeEvent(log, card, action, timeMs);
    log.push(buildNextEvent(log, 'a', body, timeMs));
  }
  return log;
}

function countCards(log: readonly LogEvent[], today: StudyDay, optionalId?: string) {
  const cards = cardIds.map((id) => ({ id, rev: '1.0', isDeeper: id === optionalId }));
  const cardRows = cardIds.flatMap((id) => replayCardRow(log, id) ?? []);
  return countRememberedCourseCards(buildCollection({ cards } as never, { cardRows } as never, today));
}

/** Applies the rule to the events up to `day`, without looking at the spans. */
function replayState(
  log: readonly ProgressEvent[],
  card: string,
  day: StudyDay,
): 'remembered' | 'forgotten' | 'unseen' {
  const events = log.filter((event) => 'card' in event && event.card === card && toStudyDay(event) <= day);
  const grades = events
    .slice(events.findLastIndex(({ kind }) => kind === 'cardReset') + 1)
    .filter((event) => event.kind === 'cardGraded');
  const lastGrade = grades.at(-1);
  if (!lastGrade) return 'unseen';
  const firstAnswer = grades.find((event) => toStudyDay(event) === toStudyDay(lastGrade))!;
  return firstAnswer.grade !== 'again' && day - lastGrade.dueDay <= 14 ? 'remembered' : 'forgotten';
}

test('the history and today’s figures match a replay of the log up to each day', async () => {
  const property = fc.property(fc.array(anyStep, { maxLength: 40, size: 'max' }), fc.nat(60), (steps, daysAway) => {
    const log = buildLog(steps);
    const today = START_DAY + steps.reduce((sum, { daysLater }) => sum + daysLater, daysAway);
    const count = (state: string, day: StudyDay) => cardIds.filter((id) => replayState(log, id, day) === state).length;
    const { history, ...figures } = countCards(log, today);
    expect(figures).toEqual({
      cardCount: cardIds.length,
      rememberedCount: count('remembered', today),
      forgottenCount: count('forgotten', today),
      unseenCount: count('unseen', today),
    });
    const daysAgo = Array.from({ length: REMEMBERED_HISTORY_DAYS }, (_, index) => index);
    expect(daysAgo.map((days) => history.at(-1 - days) ?? 0)).toEqual(
      daysAgo.map((days) => count('remembered', today - days)),
    );
  });
  await fc.assert(property, { seed: 1, numRuns: 100 });
});

test('no count is negative or too high, whatever the devices’ clocks, merges and undos', async () => {
  const property = fc.property(historyArbitrary, fc.nat(40), ({ all }, days) => {
    const { cardCount, forgottenCount, unseenCount, history } = countCards(all, START_DAY + days);
    expect([forgottenCount, unseenCount, ...history].filter((count) => count < 0 || count > cardCount)).toEqual([]);
  });
  await fc.assert(property, { seed: 1, numRuns: 100 });
});

test('an optional card only counts once it’s started, and a suspended card doesn’t count', () => {
  expect(countCards([], START_DAY, 'lease').cardCount).toBe(2);
  const log = buildLog([{ card: 'lease', action: 'good', daysLater: 0 }]);
  expect(countCards(log, START_DAY, 'lease')).toMatchObject({ cardCount: 3, history: [0, 1] });
  const suspension = buildNextEvent(log, 'a', { kind: 'cardSuspended', card: 'lease' }, START_MS + 2000);
  expect(countCards([...log, suspension], START_DAY)).toMatchObject({ cardCount: 2, history: [] });
});

test('a card that’s missed every other day keeps just enough spans for the chart', () => {
  let spans = endSpans([], 0);
  for (let day = 0; day < 1000; day += 2) spans = endSpans(extendSpans(spans, day, day + 1), day + 1);
  expect(spans).toHaveLength(REMEMBERED_HISTORY_DAYS + 2);
  expect(spans[0]).toBeLessThanOrEqual(1000 - REMEMBERED_HISTORY_DAYS);
});
