import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { EventBody, LogEvent } from '#study/progress/log/event.ts';
import { MAX_SEQ } from '#study/progress/log/log-limits.ts';
import { sortEvents } from '#study/progress/log/event-order.ts';
import { replayLog } from '#study/progress/projections/replay.ts';
import type { RowsByKind, SubjectKind } from '#study/progress/projections/rows.ts';
import { writingKinds } from '#study/progress/writing/writing.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { validateEvent } from '#device/storage/validation/event-schema.ts';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import type { ProgressStore } from '#device/storage/progress-store.ts';
import { allSubjectKinds } from '#device/storage/rows/subject-kinds.ts';
import { shuffledEventsArbitrary, buildGradeEvent, historyArbitrary } from '#tests/support/histories.ts';
import { createTokenCounter, unwrapError, resetIndexedDb, openTestStore, unwrapValue } from '#tests/support/stores.ts';

const NOON_MS = Date.UTC(2026, 2, 1, 12);
const DAY_MS = 86_400_000;
const TODAY = toStudyDay({ at: NOON_MS, offset: 0 });
const noon = { at: NOON_MS, offset: 0 };

const implementations: readonly (readonly [string, () => ProgressStore])[] = [
  ['in memory', () => createMemoryStore(createTokenCounter())],
  [
    'in IndexedDB',
    () => {
      resetIndexedDb();
      return openTestStore();
    },
  ],
];

/** Returns every row in the store, each as its kind followed by its JSON. */
async function readAllRows(store: ProgressStore): Promise<ReadonlySet<string>> {
  const rowsPerKind = await Promise.all(
    [...allSubjectKinds].map(async (kind) =>
      (await unwrapValue(store.rows(kind))).map((row) => `${kind} ${JSON.stringify(row)}`),
    ),
  );
  return new Set(rowsPerKind.flat());
}

/** Returns the rows that a replay of the log produces, in the same format as `readAllRows`. */
function replayRows(log: readonly LogEvent[]): ReadonlySet<string> {
  return new Set(
    Array.from(replayLog(log, fsrs), ([subject, row]) => `${subject.split(':')[0]} ${JSON.stringify(row)}`),
  );
}

/** Grades a card as a screen would, based on the card's history in the store. */
async function gradeCard(
  store: ProgressStore,
  card: string,
  grade: 'again' | 'good',
  timeMs: number,
  overrides: Partial<EventBody> = {},
) {
  const body = buildGradeEvent(await unwrapValue(store.events()), card, grade, timeMs);
  return unwrapValue(store.append([{ ...body, ...overrides } as EventBody], { at: timeMs, offset: 0 }));
}

/**
 * Strips the fields that all events have, so that another store can append the event. An undo refers to its target by
 * ID, so `newIds` maps each earlier event's ID to the ID that the other store gave it.
 */
function toEventBody(event: LogEvent, newIds: ReadonlyMap<string, string>): EventBody {
  const commonFieldNames = new Set(['id', 'device', 'seq', 'at', 'offset', 'tick']);
  const body = Object.fromEntries(Object.entries(event).filter(([key]) => !commonFieldNames.has(key))) as EventBody;
  return body.kind === 'gradeUndone' ? { ...body, target: newIds.get(body.target) ?? body.target } : body;
}

describe.each(implementations)('a store %s', (_name, createStore) => {
  test('returns only one subject’s events, in log order', async () => {
    const store = createStore();
    const [first] = await gradeCard(store, 'lease', 'again', NOON_MS);
    await gradeCard(store, 'other', 'good', NOON_MS);
    const [second] = await gradeCard(store, 'lease', 'good', NOON_MS + DAY_MS);
    expect(await unwrapValue(store.subjectEvents('card:lease'))).toEqual([first, second]);
  });

  test('returns a card’s history without undone grades, and restarts it after a major revision or a reset', async () => {
    const store = createStore();
    const card = 'lease';
    const readHistory = async () => (await unwrapValue(store.cardHistories(['other', card]))).get(card);
    expect(await readHistory()).toEqual([]);
    await gradeCard(store, 'other', 'good', NOON_MS);
    await gradeCard(store, card, 'again', NOON_MS);
    const firstEntry = {
      day: TODAY,
      grade: 'again',
      stability: (await unwrapValue(store.row('card', card)))?.memory?.stability,
    };
    const nextDay = { at: NOON_MS + DAY_MS, offset: 0 };
    const [secondGrade] = await gradeCard(store, card, 'good', nextDay.at);
    expect(await readHistory()).toMatchObject([firstEntry, { day: TODAY + 1, grade: 'good' }]);
    await unwrapValue(
      store.append([{ kind: 'gradeUndone', target: secondGrade?.id ?? '', card, day: TODAY + 1 }], nextDay),
    );
    expect(await readHistory()).toEqual([firstEntry]);
    await gradeCard(store, card, 'good', nextDay.at, { major: 2 });
    // This grade is for the older revision, so it doesn't count.
    await gradeCard(store, card, 'again', nextDay.at, { major: 1 });
    expect(await readHistory()).toMatchObject([{ grade: 'good' }]);
    await unwrapValue(store.append([{ kind: 'cardReset', card }], nextDay));
    expect(await readHistory()).toEqual([]);
  });

  test.each([1, 300])('undoing the resets of %i cards brings back their rows', async (cardCount) => {
    const store = createStore();
    const cards = Array.from({ length: cardCount }, (_, index) => `card-${index}`);
    await unwrapValue(
      store.append(
        cards.map((card) => buildGradeEvent([], card, 'good', NOON_MS)),
        noon,
      ),
    );
    const rowsBefore = await readAllRows(store);
    const resets = await unwrapValue(
      store.append(
        cards.map((card) => ({ kind: 'cardReset', card })),
        noon,
      ),
    );
    const undos = resets.map(({ id }, index) => ({ kind: 'resetUndone', target: id, card: cards[index]! }) as const);
    await unwrapValue(store.append(undos, noon));
    expect(await readAllRows(store)).toEqual(rowsBefore);
  });

  test('writes events only once, however often they are appended with the same token', async () => {
    const store = createStore();
    const bodies: readonly EventBody[] = [
      { kind: 'conceptKept', concept: 'lease' },
      { kind: 'conceptKept', concept: 'quorum' },
    ];
    const originalEvents = await unwrapValue(store.append(bodies, noon, 'k3y'));
    await unwrapValue(store.append([{ kind: 'conceptDropped', concept: 'lease' }], { at: NOON_MS + 5, offset: 0 }));
    expect(await unwrapValue(store.append(bodies, noon, 'k3y'))).toEqual(originalEvents);
    expect(await unwrapValue(store.events())).toHaveLength(3);
    expect(await unwrapValue(store.row('concept', 'lease'))).toEqual({ concept: 'lease', isKept: false });
  });

  test('recognises a token even if its events came back in a restore, among many others', async () => {
    const originalStore = createStore();
    const otherBodies = Array.from({ length: 250 }, (_, index): EventBody => ({
      kind: 'conceptKept',
      concept: `concept-${index}`,
    }));
    await unwrapValue(originalStore.append(otherBodies, noon));
    const time = { at: NOON_MS + 5000, offset: 0 };
    const bodies: readonly EventBody[] = [
      { kind: 'conceptDropped', concept: 'concept-200' },
      { kind: 'conceptDropped', concept: 'concept-7' },
    ];
    const originalEvents = await unwrapValue(originalStore.append(bodies, time, 'k3y'));
    await unwrapValue(originalStore.append(otherBodies, { at: NOON_MS + 9000, offset: 0 }));
    const store = createStore();
    await unwrapValue(store.merge(await unwrapValue(originalStore.events())));
    expect(await unwrapValue(store.append(bodies, time, 'k3y'))).toEqual(originalEvents);
    // Two appends of 250 events, plus the two events with the token.
    expect(await unwrapValue(store.summary())).toMatchObject({ events: 502 });
  });

  test('gives each event an ID, the next seq, and a tick after all earlier ones', async () => {
    const store = createStore();
    const { device } = await unwrapValue(store.summary());
    const [firstEvent, secondEvent] = await unwrapValue(
      store.append(
        [
          { kind: 'conceptKept', concept: 'lease' },
          { kind: 'conceptKept', concept: 'quorum' },
        ],
        noon,
      ),
    );
    const [thirdEvent] = await unwrapValue(
      store.append([{ kind: 'conceptDropped', concept: 'lease' }], { at: NOON_MS - 1000, offset: 60 }),
    );
    expect(firstEvent).toMatchObject({ device, seq: 1, at: NOON_MS, offset: 0, tick: NOON_MS, concept: 'lease' });
    expect(secondEvent).toMatchObject({ device, seq: 2, at: NOON_MS, tick: NOON_MS + 1 });
    expect(thirdEvent).toMatchObject({ device, seq: 3, at: NOON_MS - 1000, offset: 60, tick: NOON_MS + 2 });
    expect(firstEvent?.id).toMatch(new RegExp(`^${device}-1-[0-9a-z]+$`));
    expect(await unwrapValue(store.events())).toEqual([firstEvent, secondEvent, thirdEvent]);
    expect(await unwrapValue(store.summary())).toEqual({ events: 3, device });
  });

  test('writes one clock correction after the clock was a year ahead, so that the next change wins', async () => {
    const store = createStore();
    const keepEvent: EventBody = { kind: 'conceptKept', concept: 'lease' };
    const dropEvent: EventBody = { kind: 'conceptDropped', concept: 'lease' };
    const futureEvents = await unwrapValue(
      store.append([keepEvent, keepEvent], { at: NOON_MS + 365 * DAY_MS, offset: 0 }),
    );
    const dropEvents = await unwrapValue(store.append([dropEvent], noon, 'k3y'));
    // Seqs 1 and 2 are the future events, and 3 is the clock correction.
    expect(dropEvents).toMatchObject([{ seq: 4, tick: NOON_MS + 1, kind: 'conceptDropped' }]);
    expect(await unwrapValue(store.append([dropEvent], noon, 'k3y'))).toEqual(dropEvents);
    expect((await unwrapValue(store.row('concept', 'lease')))?.isKept).toBe(false);
    const laterEvents = await unwrapValue(store.append([keepEvent], { at: NOON_MS + DAY_MS, offset: 0 }));
    expect(laterEvents).toMatchObject([{ seq: 5, tick: NOON_MS + DAY_MS }]);
    const log = await unwrapValue(store.events());
    expect(log[0]).toMatchObject({ kind: 'clockCorrected', seen: [{ device: dropEvents[0]?.device, seq: 2 }] });
    expect(log.slice(1)).toEqual([...futureEvents, ...dropEvents, ...laterEvents]);
  });

  test('keeps events that are appended together in order, even if the log is ahead of the clock', async () => {
    const store = createStore();
    await unwrapValue(store.append([{ kind: 'conceptKept', concept: 'lease' }], { at: NOON_MS + DAY_MS, offset: 0 }));
    const buildReachedEvent = (screen: number): EventBody => ({
      kind: 'sectionReached',
      section: 'leases',
      module: '5.2',
      screen,
    });
    await unwrapValue(store.append([1, 2, 3].map(buildReachedEvent), noon));
    expect((await unwrapValue(store.row('section', 'leases')))?.screen).toBe(3);
  });

  test('updates the existing rows when hundreds of subjects change at once, and leaves other rows unchanged', async () => {
    const store = createStore();
    await gradeCard(store, 'card-300', 'good', NOON_MS);
    // This card isn't suspended, but its key sorts between those of the cards that are.
    await gradeCard(store, 'card-300-between', 'good', NOON_MS);
    const cards = Array.from({ length: 600 }, (_, index) => `card-${index}`);
    await unwrapValue(
      store.append(
        cards.map((card) => ({ kind: 'cardSuspended', card })),
        noon,
      ),
    );
    const rows = await unwrapValue(store.rows('card'));
    expect(rows.filter(({ isSuspended }) => isSuspended)).toHaveLength(600);
    expect(rows.filter(({ dueDay }) => dueDay !== null).map(({ card, isSuspended }) => [card, isSuspended])).toEqual([
      ['card-300', true],
      ['card-300-between', false],
    ]);
  });

  test('has no row for a subject without events', async () => {
    const store = createStore();
    expect(await unwrapValue(store.row('card', 'lease'))).toBeUndefined();
    expect(await unwrapValue(store.rows('card'))).toEqual([]);
    expect(await unwrapValue(store.dueCounts(TODAY, TODAY + 9))).toEqual(new Map());
  });

  test('rejects an event that is too long for a backup', async () => {
    const store = createStore();
    const error = await unwrapError(
      store.append([{ kind: 'cardReworded', card: 'lease', prompt: 'x'.repeat(100_000), answer: '' }], noon),
    );
    expect(error).toEqual({ kind: 'unknown', message: 'cardReworded is longer than 100000 characters' });
    expect(await unwrapValue(store.summary())).toMatchObject({ events: 0 });
  });

  test('counts the cards due on each day, including those that the learner was sure about but got wrong', async () => {
    const store = createStore();
    await gradeCard(store, 'late', 'good', NOON_MS, { dueDay: TODAY + 5 });
    await gradeCard(store, 'early', 'good', NOON_MS, { dueDay: TODAY + 3 });
    await gradeCard(store, 'early-too', 'good', NOON_MS, { dueDay: TODAY + 3 });
    await gradeCard(store, 'later', 'good', NOON_MS, { dueDay: TODAY + 6 });
    const outcome = { ...buildGradeEvent([], 'sure', 'again', NOON_MS), dueDay: TODAY + 4 };
    await unwrapValue(
      store.append(
        [
          {
            kind: 'checkAnswered',
            attempt: 'one',
            module: '5.1',
            item: 'x',
            objective: 'name-it',
            response: { kind: 'single', chosen: 'a' },
            isRight: false,
            score: 0,
            confidence: 'sure',
            card: 'sure',
            major: 1,
            outcome,
          },
        ],
        noon,
      ),
    );
    await unwrapValue(store.append([{ kind: 'cardSuspended', card: 'never-graded' }], noon));
    expect(await unwrapValue(store.dueCounts(TODAY + 3, TODAY + 5))).toEqual(
      new Map([
        [TODAY + 3, 2],
        [TODAY + 4, 1],
        [TODAY + 5, 1],
      ]),
    );
    expect(await unwrapValue(store.dueCounts(TODAY + 5, TODAY + 3))).toEqual(new Map());
  });

  test('has a row for every imported card, but only lists a card as touched once the learner has changed it', async () => {
    const store = createStore();
    const memory = { stability: 9, difficulty: 5, lastDay: TODAY - 1, dueDay: TODAY + 3 };
    const cards = Array.from({ length: 1001 }, (_, index) => ({ card: `own.k${index}.front`, memory }));
    for (const chunk of [cards.slice(0, 500), cards.slice(500)]) {
      await unwrapValue(store.append([{ kind: 'schedulesImported', cards: chunk }], noon));
    }
    for (const card of ['own.k1.front', 'never-graded']) {
      await unwrapValue(store.append([{ kind: 'cardSuspended', card }], noon));
    }
    await gradeCard(store, 'lease', 'good', NOON_MS, { dueDay: TODAY + 3 });
    const touchedRows = await unwrapValue(store.touchedCards());
    expect(touchedRows.map(({ card }) => card).sort()).toEqual(['lease', 'never-graded', 'own.k1.front']);
    // The 1,001 imported cards, plus 'never-graded' and 'lease'.
    expect(new Set((await unwrapValue(store.rows('card'))).map(({ card }) => card)).size).toBe(1003);
    expect(await unwrapValue(store.dueCounts(TODAY, TODAY + 9))).toEqual(new Map([[TODAY + 3, 2]]));
  });

  test.each(writingKinds)('counts a writing of kind %s while it has an unresolved conflict', async (of) => {
    const store = createStore();
    const write = (version: string, edit: object) =>
      unwrapValue(store.append([{ kind: 'textsWritten', of, version, edits: [{ key: 'k', ...edit }] }], noon));
    const counts = [];
    for (const [version, edit] of Object.entries({
      first: { texts: { text: 'One' } },
      rival: { texts: { text: 'Two' } },
      choice: { texts: { text: 'Both' }, replaces: ['first', 'rival'].map((id) => ({ field: 'text', version: id })) },
      blindDeletion: { deletes: ['first'] },
    })) {
      await write(version, edit);
      counts.push(await unwrapValue(store.countWritingConflicts()));
    }
    // 'rival' conflicts with 'first' until 'choice' replaces both. The deletion only knows about 'first', so it
    // conflicts with 'choice'.
    expect(counts).toEqual([0, 1, 0, 1]);
    expect(await unwrapValue(store.dueCounts(0, 300))).toEqual(new Map());
  });

  test('has the same rows after an undo as if the grade had never been given', async () => {
    const store = createStore();
    await gradeCard(store, 'lease', 'good', NOON_MS);
    const rowsBefore = await readAllRows(store);
    const [event] = await gradeCard(store, 'lease', 'again', NOON_MS + DAY_MS);
    expect(await readAllRows(store)).not.toEqual(rowsBefore);
    const undo: EventBody = { kind: 'gradeUndone', target: event?.id ?? '', card: 'lease', day: TODAY + 1 };
    await unwrapValue(store.append([undo], { at: NOON_MS + DAY_MS + 1000, offset: 0 }));
    expect(await readAllRows(store)).toEqual(rowsBefore);
    expect(await unwrapValue(store.summary())).toMatchObject({ events: 3 });
  });

  test('has rows that match a replay of its log, whatever is appended', async () => {
    await fc.assert(
      fc.property(historyArbitrary, async ({ all: allEvents }) => {
        const store = createStore();
        const newIds = new Map<string, string>();
        const learnerEvents = allEvents.filter(({ kind }) => kind !== 'clockCorrected');
        for (const event of learnerEvents) {
          const [appendedEvent] = await unwrapValue(
            store.append([toEventBody(event, newIds)], { at: event.at, offset: event.offset }),
          );
          newIds.set(event.id, appendedEvent?.id ?? '');
        }
        const log = await unwrapValue(store.events());
        expect(log.filter(({ kind }) => kind !== 'clockCorrected')).toHaveLength(learnerEvents.length);
        expect(await readAllRows(store)).toEqual(replayRows(log));
        store.close();
      }),
      { numRuns: 30 },
    );
  });

  test('has rows that match a replay of all events, whatever order and chunk size they are merged in', async () => {
    await fc.assert(
      fc.property(shuffledEventsArbitrary, fc.integer({ min: 1, max: 9 }), async (events, chunkSize) => {
        const store = createStore();
        for (let from = 0; from < events.length; from += chunkSize) {
          await unwrapValue(store.merge(events.slice(from, from + chunkSize)));
        }
        expect(await unwrapValue(store.events())).toEqual(sortEvents(events));
        expect(await readAllRows(store)).toEqual(replayRows(events));
        store.close();
      }),
      { numRuns: 30 },
    );
  });

  test('undoes a merge by removing exactly the events that it added, and keeps everything from before and after it', async () => {
    await fc.assert(
      fc.property(historyArbitrary, async ({ logs: [ownLog = [], otherLog = []] }) => {
        const store = createStore();
        await unwrapValue(store.merge(ownLog));
        const { addedIds } = await unwrapValue(store.merge(otherLog));
        const [laterEvent] = await unwrapValue(store.append([{ kind: 'conceptKept', concept: 'since' }], noon));
        await unwrapValue(store.takeBack(addedIds));
        const removedIds = new Set(addedIds);
        const log = await unwrapValue(store.events());
        // None of the removed events is left in the log.
        expect(new Set(log.map(({ id }) => id).filter((id) => !removedIds.has(id)))).toEqual(
          new Set(log.map(({ id }) => id)),
        );
        expect(log).toEqual(expect.arrayContaining([...ownLog, laterEvent]));
        expect(await unwrapValue(store.summary())).toMatchObject({ events: log.length });
        expect(await readAllRows(store)).toEqual(replayRows(log));
        // Even if the removed events were from the future, the next event comes last, and a backup accepts it.
        const [nextEvent] = await unwrapValue(store.append([{ kind: 'conceptDropped', concept: 'since' }], noon));
        expect((await unwrapValue(store.events())).at(-1)).toEqual(nextEvent);
        expect(nextEvent && validateEvent(nextEvent)).toMatchObject({ ok: true });
        expect(await unwrapValue(store.merge(otherLog))).toMatchObject({ added: addedIds.length });
        store.close();
      }),
      { numRuns: 30 },
    );
  });

  test('merges a large log', async () => {
    const store = createStore();
    const source = createMemoryStore(() => 'elsewhere');
    const bodies = Array.from({ length: 300 }, (_, index): EventBody => ({
      kind: 'conceptKept',
      concept: `concept-${index}`,
    }));
    await unwrapValue(store.append([{ kind: 'conceptKept', concept: 'own' }], noon));
    const events = await unwrapValue(source.append(bodies, noon));
    expect(await unwrapValue(store.merge(events))).toMatchObject({ added: 300, alreadyInLog: 0, ofUnknownKind: 0 });
    expect(await unwrapValue(store.rows('concept'))).toHaveLength(301);
    expect(await unwrapValue(store.merge(events.slice(0, 250)))).toMatchObject({
      added: 0,
      alreadyInLog: 250,
      ofUnknownKind: 0,
    });
  });

  const knownEvent: LogEvent = {
    id: 'other-1-n',
    device: 'other',
    seq: 1,
    at: 5,
    offset: 0,
    tick: 5,
    kind: 'conceptKept',
    concept: 'lease',
  };

  test('reports what a merge added, and keeps events of unknown kinds', async () => {
    const store = createStore();
    const unknownEvent: LogEvent = { ...knownEvent, id: 'other-2-n', seq: 2, kind: 'cardSung' };
    expect(await unwrapValue(store.merge([knownEvent, unknownEvent, knownEvent]))).toMatchObject({
      added: 2,
      alreadyInLog: 0,
      ofUnknownKind: 1,
    });
    expect(await unwrapValue(store.merge([unknownEvent]))).toMatchObject({
      added: 0,
      alreadyInLog: 1,
      ofUnknownKind: 0,
    });
    expect(await unwrapValue(store.events())).toEqual([knownEvent, unknownEvent]);
  });

  test('changes nothing if a merged event has the same ID as a different event in the merge or in the log', async () => {
    const store = createStore();
    const newEvent: LogEvent = { ...knownEvent, id: 'other-2-n', seq: 2 };
    await unwrapValue(store.merge([knownEvent]));
    const conflictingEvent = { ...knownEvent, concept: 'quorum' };
    expect(await unwrapError(store.merge([newEvent, conflictingEvent]))).toEqual({
      kind: 'conflict',
      ids: ['other-1-n'],
    });
    expect(await unwrapError(store.merge([newEvent, { ...newEvent, at: 4 }]))).toEqual({
      kind: 'conflict',
      ids: ['other-2-n'],
    });
    expect(await unwrapValue(store.events())).toEqual([knownEvent]);
  });

  test('never reuses a seq, even if a merge brings back this device’s own events', async () => {
    const store = createStore();
    const { device } = await unwrapValue(store.summary());
    const ownEvent: LogEvent = {
      id: `${device}-7-old`,
      device,
      seq: 7,
      at: 5,
      offset: 0,
      tick: 5,
      kind: 'conceptKept',
      concept: 'lease',
    };
    await unwrapValue(store.merge([ownEvent]));
    const [event] = await unwrapValue(store.append([{ kind: 'conceptKept', concept: 'quorum' }], noon));
    expect(event?.seq).toBe(8);
  });

  test('switches to a new device ID if a forged event uses its ID with an impossibly high seq', async () => {
    const store = createStore();
    const keepEvent: EventBody = { kind: 'conceptKept', concept: 'lease' };
    await unwrapValue(store.append([keepEvent], noon));
    const { device } = await unwrapValue(store.summary());
    const commonFields = { id: `${device}-${MAX_SEQ}-x`, device, seq: MAX_SEQ, at: 5, offset: 0, tick: 5 };
    await unwrapValue(store.merge([{ ...commonFields, kind: 'conceptKept', concept: 'quorum' }]));
    const [event] = await unwrapValue(store.append([{ kind: 'conceptDropped', concept: 'lease' }], noon));
    expect(event?.seq).toBe(1);
    expect(event?.device).not.toBe(device);
    expect(await unwrapValue(store.summary())).toEqual({ events: 3, device: event?.device });
  });

  test('uses only seqs above those in a clock correction, so that the correction never applies to later events', async () => {
    const store = createStore();
    const { device } = await unwrapValue(store.summary());
    const correction = { id: 'z-1-x', device: 'z', seq: 1, at: 5, offset: 0, tick: 5, kind: 'clockCorrected' } as const;
    await unwrapValue(store.merge([{ ...correction, seen: [{ device, seq: 7 }] }]));
    const [event] = await unwrapValue(store.append([{ kind: 'conceptKept', concept: 'lease' }], noon));
    expect(event?.seq).toBe(8);
  });

  test('deletes everything, and then has a new device ID', async () => {
    const store = createStore();
    const { device } = await unwrapValue(store.summary());
    await gradeCard(store, 'lease', 'good', NOON_MS);
    await unwrapValue(store.deleteEverything());
    const summaryAfter = await unwrapValue(store.summary());
    expect(summaryAfter.events).toBe(0);
    expect(summaryAfter.device).not.toBe(device);
    expect(await readAllRows(store)).toEqual(new Set());
    expect(await gradeCard(store, 'lease', 'good', NOON_MS)).toMatchObject([{ seq: 1, device: summaryAfter.device }]);
  });

  test('tells its listeners which kinds of subjects have changed, until they unsubscribe', async () => {
    const store = createStore();
    const notifications: (readonly SubjectKind[])[] = [];
    const unsubscribe = store.subscribe((kinds) => notifications.push([...kinds].sort()));
    await gradeCard(store, 'lease', 'good', NOON_MS);
    const otherDeviceEvent: LogEvent = {
      id: 'other-1-n',
      device: 'other',
      seq: 1,
      at: 5,
      offset: 0,
      tick: 5,
      kind: 'settingChanged',
      name: 'theme',
      value: 'dark',
    };
    await unwrapValue(store.merge([otherDeviceEvent]));
    await unwrapValue(store.merge([otherDeviceEvent]));
    unsubscribe();
    await unwrapValue(store.deleteEverything());
    expect(notifications).toEqual([['card', 'day'], ['settings']]);
  });

  test('writes every event exactly once if several appends run at the same time', async () => {
    const store = createStore();
    const appendKeptEvent = (concept: string) => unwrapValue(store.append([{ kind: 'conceptKept', concept }], noon));
    const events = (await Promise.all(['lease', 'quorum', 'fencing'].map(appendKeptEvent))).flat();
    expect(new Set(events.map(({ seq }) => seq))).toEqual(new Set([1, 2, 3]));
    expect(new Set(events.map(({ tick }) => tick)).size).toBe(3);
    const rows: readonly RowsByKind['concept'][] = await unwrapValue(store.rows('concept'));
    expect(rows).toHaveLength(3);
  });
});
