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
import { validateEvent } from '#device/storage/event-schema.ts';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import type { ProgressStore } from '#device/storage/progress-store.ts';
import { allSubjectKinds } from '#device/storage/subject-kinds.ts';
import { shuffledEventsArbitrary, buildGradeEvent, historyArbitrary } from '#tests/support/histories.ts';
import { createTokenCounter, unwrapError, resetIndexedDb, openTestStore, unwrapValue } from '#tests/support/stores.ts';

const NOON_MS = Date.UTC(2026, 2, 1, 12);
const DAY_MS = 86_400_000;
const DAY = toStudyDay({ at: NOON_MS, offset: 0 });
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

/** Every row of the store, as its kind and its JSON. */
async function allRows(store: ProgressStore): Promise<ReadonlySet<string>> {
  const all = await Promise.all(
    [...allSubjectKinds].map(async (kind) =>
      (await unwrapValue(store.rows(kind))).map((row) => `${kind} ${JSON.stringify(row)}`),
    ),
  );
  return new Set(all.flat());
}

function replayed(log: readonly LogEvent[]): ReadonlySet<string> {
  return new Set(
    Array.from(replayLog(log, fsrs), ([subject, row]) => `${subject.split(':')[0]} ${JSON.stringify(row)}`),
  );
}

/** Grades a card as a screen would, from what the store knows about it. */
async function grade(
  store: ProgressStore,
  card: string,
  given: 'again' | 'good',
  at: number,
  changes: Partial<EventBody> = {},
) {
  const body = buildGradeEvent(await unwrapValue(store.events()), card, given, at);
  return unwrapValue(store.append([{ ...body, ...changes } as EventBody], { at, offset: 0 }));
}

/**
 * The event without its head, ready to be appended by another store. `given` maps the id of each earlier event to the
 * id that the other store gave it, because an undo names its target by id.
 */
function withTarget(event: LogEvent, given: ReadonlyMap<string, string>): EventBody {
  const head = new Set(['id', 'device', 'seq', 'at', 'offset', 'tick']);
  const body = Object.fromEntries(Object.entries(event).filter(([key]) => !head.has(key))) as EventBody;
  return body.kind === 'gradeUndone' ? { ...body, target: given.get(body.target) ?? body.target } : body;
}

describe.each(implementations)('a store %s', (_name, create) => {
  test('gives the history of a card without undone grades, and begins it again after a revision or a reset', async () => {
    const store = create();
    const card = 'lease';
    const history = async () => (await unwrapValue(store.cardHistories(['other', card]))).get(card);
    expect(await history()).toEqual([]);
    await grade(store, 'other', 'good', NOON_MS);
    await grade(store, card, 'again', NOON_MS);
    const first = {
      day: DAY,
      grade: 'again',
      stability: (await unwrapValue(store.row('card', card)))?.memory?.stability,
    };
    const later = { at: NOON_MS + DAY_MS, offset: 0 };
    const [second] = await grade(store, card, 'good', later.at);
    expect(await history()).toMatchObject([first, { day: DAY + 1, grade: 'good' }]);
    await unwrapValue(store.append([{ kind: 'gradeUndone', target: second?.id ?? '', card, day: DAY + 1 }], later));
    expect(await history()).toEqual([first]);
    await grade(store, card, 'good', later.at, { major: 2 });
    await grade(store, card, 'again', later.at, { major: 1 });
    expect(await history()).toMatchObject([{ grade: 'good' }]);
    await unwrapValue(store.append([{ kind: 'cardReset', card }], later));
    expect(await history()).toEqual([]);
  });

  test('writes events only once, however often they are appended with the same token', async () => {
    const store = create();
    const bodies: readonly EventBody[] = [
      { kind: 'conceptKept', concept: 'lease' },
      { kind: 'conceptKept', concept: 'quorum' },
    ];
    const first = await unwrapValue(store.append(bodies, noon, 'k3y'));
    await unwrapValue(store.append([{ kind: 'conceptDropped', concept: 'lease' }], { at: NOON_MS + 5, offset: 0 }));
    expect(await unwrapValue(store.append(bodies, noon, 'k3y'))).toEqual(first);
    expect(await unwrapValue(store.events())).toHaveLength(3);
    expect(await unwrapValue(store.row('concept', 'lease'))).toEqual({ concept: 'lease', isKept: false });
  });

  test('recognizes a token even if the events came back in a restore, among many others', async () => {
    const lost = create();
    const others = Array.from({ length: 250 }, (_, index): EventBody => ({
      kind: 'conceptKept',
      concept: `concept-${index}`,
    }));
    await unwrapValue(lost.append(others, noon));
    const time = { at: NOON_MS + 5000, offset: 0 };
    const bodies: readonly EventBody[] = [
      { kind: 'conceptDropped', concept: 'concept-200' },
      { kind: 'conceptDropped', concept: 'concept-7' },
    ];
    const first = await unwrapValue(lost.append(bodies, time, 'k3y'));
    await unwrapValue(lost.append(others, { at: NOON_MS + 9000, offset: 0 }));
    const store = create();
    await unwrapValue(store.merge(await unwrapValue(lost.events())));
    expect(await unwrapValue(store.append(bodies, time, 'k3y'))).toEqual(first);
    expect(await unwrapValue(store.summary())).toMatchObject({ events: 502 });
  });

  test('gives each event an id, the next seq, and a tick after all earlier ones', async () => {
    const store = create();
    const { device } = await unwrapValue(store.summary());
    const [first, second] = await unwrapValue(
      store.append(
        [
          { kind: 'conceptKept', concept: 'lease' },
          { kind: 'conceptKept', concept: 'quorum' },
        ],
        noon,
      ),
    );
    const [third] = await unwrapValue(
      store.append([{ kind: 'conceptDropped', concept: 'lease' }], { at: NOON_MS - 1000, offset: 60 }),
    );
    expect(first).toMatchObject({ device, seq: 1, at: NOON_MS, offset: 0, tick: NOON_MS, concept: 'lease' });
    expect(second).toMatchObject({ device, seq: 2, at: NOON_MS, tick: NOON_MS + 1 });
    expect(third).toMatchObject({ device, seq: 3, at: NOON_MS - 1000, offset: 60, tick: NOON_MS + 2 });
    expect(first?.id).toMatch(new RegExp(`^${device}-1-[0-9a-z]+$`));
    expect(await unwrapValue(store.events())).toEqual([first, second, third]);
    expect(await unwrapValue(store.summary())).toEqual({ events: 3, device });
  });

  test('writes one clock correction after the clock was a year ahead, so that the next change wins', async () => {
    const store = create();
    const keep: EventBody = { kind: 'conceptKept', concept: 'lease' };
    const drop: EventBody = { kind: 'conceptDropped', concept: 'lease' };
    const ahead = await unwrapValue(store.append([keep, keep], { at: NOON_MS + 365 * DAY_MS, offset: 0 }));
    const dropped = await unwrapValue(store.append([drop], noon, 'k3y'));
    expect(dropped).toMatchObject([{ seq: 4, tick: NOON_MS + 1, kind: 'conceptDropped' }]);
    expect(await unwrapValue(store.append([drop], noon, 'k3y'))).toEqual(dropped);
    expect((await unwrapValue(store.row('concept', 'lease')))?.isKept).toBe(false);
    const later = await unwrapValue(store.append([keep], { at: NOON_MS + DAY_MS, offset: 0 }));
    expect(later).toMatchObject([{ seq: 5, tick: NOON_MS + DAY_MS }]);
    const log = await unwrapValue(store.events());
    expect(log[0]).toMatchObject({ kind: 'clockCorrected', seen: [{ device: dropped[0]?.device, seq: 2 }] });
    expect(log.slice(1)).toEqual([...ahead, ...dropped, ...later]);
  });

  test('keeps events that are appended together in order, even if the log is ahead of the clock', async () => {
    const store = create();
    await unwrapValue(store.append([{ kind: 'conceptKept', concept: 'lease' }], { at: NOON_MS + DAY_MS, offset: 0 }));
    const reached = (screen: number): EventBody => ({
      kind: 'sectionReached',
      section: 'leases',
      module: '5.2',
      screen,
    });
    await unwrapValue(store.append([1, 2, 3].map(reached), noon));
    expect((await unwrapValue(store.row('section', 'leases')))?.screen).toBe(3);
  });

  test('continues the stored rows when hundreds of subjects change at once, and leaves the others alone', async () => {
    const store = create();
    await grade(store, 'card-300', 'good', NOON_MS);
    await grade(store, 'card-300-between', 'good', NOON_MS);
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
    const store = create();
    expect(await unwrapValue(store.row('card', 'lease'))).toBeUndefined();
    expect(await unwrapValue(store.rows('card'))).toEqual([]);
    expect(await unwrapValue(store.dueCounts(DAY, DAY + 9))).toEqual(new Map());
  });

  test('refuses an event that is too long for a backup', async () => {
    const store = create();
    const error = await unwrapError(
      store.append([{ kind: 'cardReworded', card: 'lease', prompt: 'x'.repeat(100_000), answer: '' }], noon),
    );
    expect(error).toEqual({ kind: 'unknown', message: 'cardReworded is longer than 100000 characters' });
    expect(await unwrapValue(store.summary())).toMatchObject({ events: 0 });
  });

  test('counts the due cards of each day, including those that the learner was sure about and got wrong', async () => {
    const store = create();
    await grade(store, 'late', 'good', NOON_MS, { dueDay: DAY + 5 });
    await grade(store, 'early', 'good', NOON_MS, { dueDay: DAY + 3 });
    await grade(store, 'early-too', 'good', NOON_MS, { dueDay: DAY + 3 });
    await grade(store, 'later', 'good', NOON_MS, { dueDay: DAY + 6 });
    const outcome = { ...buildGradeEvent([], 'sure', 'again', NOON_MS), dueDay: DAY + 4 };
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
    expect(await unwrapValue(store.dueCounts(DAY + 3, DAY + 5))).toEqual(
      new Map([
        [DAY + 3, 2],
        [DAY + 4, 1],
        [DAY + 5, 1],
      ]),
    );
    expect(await unwrapValue(store.dueCounts(DAY + 5, DAY + 3))).toEqual(new Map());
  });

  test('lists every imported card, and among the touched ones only those that the learner has changed', async () => {
    const store = create();
    const memory = { stability: 9, difficulty: 5, lastDay: DAY - 1, dueDay: DAY + 3 };
    const cards = Array.from({ length: 1001 }, (_, index) => ({ card: `own.k${index}.front`, memory }));
    for (const some of [cards.slice(0, 500), cards.slice(500)]) {
      await unwrapValue(store.append([{ kind: 'schedulesImported', cards: some }], noon));
    }
    for (const card of ['own.k1.front', 'never-graded']) {
      await unwrapValue(store.append([{ kind: 'cardSuspended', card }], noon));
    }
    await grade(store, 'lease', 'good', NOON_MS, { dueDay: DAY + 3 });
    const touched = await unwrapValue(store.touchedCards());
    expect(touched.map(({ card }) => card).sort()).toEqual(['lease', 'never-graded', 'own.k1.front']);
    expect(new Set((await unwrapValue(store.rows('card'))).map(({ card }) => card)).size).toBe(1003);
    expect(await unwrapValue(store.dueCounts(DAY, DAY + 9))).toEqual(new Map([[DAY + 3, 2]]));
  });

  test.each(writingKinds)('counts a writing of the kind %s while it waits for a choice', async (of) => {
    const store = create();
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
      counts.push(await unwrapValue(store.countOpenChoices()));
    }
    expect(counts).toEqual([0, 1, 0, 1]);
    expect(await unwrapValue(store.dueCounts(0, 300))).toEqual(new Map());
  });

  test('has the same rows after an undo as if the grade had never been given', async () => {
    const store = create();
    await grade(store, 'lease', 'good', NOON_MS);
    const before = await allRows(store);
    const [event] = await grade(store, 'lease', 'again', NOON_MS + DAY_MS);
    expect(await allRows(store)).not.toEqual(before);
    const undo: EventBody = { kind: 'gradeUndone', target: event?.id ?? '', card: 'lease', day: DAY + 1 };
    await unwrapValue(store.append([undo], { at: NOON_MS + DAY_MS + 1000, offset: 0 }));
    expect(await allRows(store)).toEqual(before);
    expect(await unwrapValue(store.summary())).toMatchObject({ events: 3 });
  });

  test('has the rows that a replay of its log gives, whatever is appended', async () => {
    await fc.assert(
      fc.asyncProperty(historyArbitrary, async ({ all }) => {
        const store = create();
        const given = new Map<string, string>();
        const happened = all.filter(({ kind }) => kind !== 'clockCorrected');
        for (const event of happened) {
          const [recorded] = await unwrapValue(
            store.append([withTarget(event, given)], { at: event.at, offset: event.offset }),
          );
          given.set(event.id, recorded?.id ?? '');
        }
        const log = await unwrapValue(store.events());
        expect(log.filter(({ kind }) => kind !== 'clockCorrected')).toHaveLength(happened.length);
        expect(await allRows(store)).toEqual(replayed(log));
        store.close();
      }),
      { numRuns: 30 },
    );
  });

  test('has the rows that a replay of all events gives, in whatever order and pieces they are merged', async () => {
    await fc.assert(
      fc.asyncProperty(shuffledEventsArbitrary, fc.integer({ min: 1, max: 9 }), async (events, piece) => {
        const store = create();
        for (let from = 0; from < events.length; from += piece) {
          await unwrapValue(store.merge(events.slice(from, from + piece)));
        }
        expect(await unwrapValue(store.events())).toEqual(sortEvents(events));
        expect(await allRows(store)).toEqual(replayed(events));
        store.close();
      }),
      { numRuns: 30 },
    );
  });

  test('removes exactly the events that a merge added, and keeps everything from before and after it', async () => {
    await fc.assert(
      fc.asyncProperty(historyArbitrary, async ({ logs: [own = [], other = []] }) => {
        const store = create();
        await unwrapValue(store.merge(own));
        const { addedIds } = await unwrapValue(store.merge(other));
        const [since] = await unwrapValue(store.append([{ kind: 'conceptKept', concept: 'since' }], noon));
        await unwrapValue(store.takeBack(addedIds));
        const gone = new Set(addedIds);
        const log = await unwrapValue(store.events());
        expect(new Set(log.map(({ id }) => id).filter((id) => !gone.has(id)))).toEqual(
          new Set(log.map(({ id }) => id)),
        );
        expect(log).toEqual(expect.arrayContaining([...own, since]));
        expect(await unwrapValue(store.summary())).toMatchObject({ events: log.length });
        expect(await allRows(store)).toEqual(replayed(log));
        // Even if the removed events were from the future, the next event comes last, and a backup accepts it.
        const [next] = await unwrapValue(store.append([{ kind: 'conceptDropped', concept: 'since' }], noon));
        expect((await unwrapValue(store.events())).at(-1)).toEqual(next);
        expect(next && validateEvent(next)).toMatchObject({ ok: true });
        expect(await unwrapValue(store.merge(other))).toMatchObject({ added: addedIds.length });
        store.close();
      }),
      { numRuns: 30 },
    );
  });

  test('merges a large log', async () => {
    const store = create();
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

  const known: LogEvent = {
    id: 'other-1-n',
    device: 'other',
    seq: 1,
    at: 5,
    offset: 0,
    tick: 5,
    kind: 'conceptKept',
    concept: 'lease',
  };

  test('reports what a merge added, and keeps events of kinds that it does not know', async () => {
    const store = create();
    const unknown: LogEvent = { ...known, id: 'other-2-n', seq: 2, kind: 'cardSung' };
    expect(await unwrapValue(store.merge([known, unknown, known]))).toMatchObject({
      added: 2,
      alreadyInLog: 0,
      ofUnknownKind: 1,
    });
    expect(await unwrapValue(store.merge([unknown]))).toMatchObject({ added: 0, alreadyInLog: 1, ofUnknownKind: 0 });
    expect(await unwrapValue(store.events())).toEqual([known, unknown]);
  });

  test('changes nothing if two merged events, or one of them and the log, have the same id but differ', async () => {
    const store = create();
    const fresh: LogEvent = { ...known, id: 'other-2-n', seq: 2 };
    await unwrapValue(store.merge([known]));
    const changed = { ...known, concept: 'quorum' };
    expect(await unwrapError(store.merge([fresh, changed]))).toEqual({ kind: 'conflict', ids: ['other-1-n'] });
    expect(await unwrapError(store.merge([fresh, { ...fresh, at: 4 }]))).toEqual({
      kind: 'conflict',
      ids: ['other-2-n'],
    });
    expect(await unwrapValue(store.events())).toEqual([known]);
  });

  test('never uses a seq twice, even if a merge brings back events of its own', async () => {
    const store = create();
    const { device } = await unwrapValue(store.summary());
    const own: LogEvent = {
      id: `${device}-7-old`,
      device,
      seq: 7,
      at: 5,
      offset: 0,
      tick: 5,
      kind: 'conceptKept',
      concept: 'lease',
    };
    await unwrapValue(store.merge([own]));
    const [event] = await unwrapValue(store.append([{ kind: 'conceptKept', concept: 'quorum' }], noon));
    expect(event?.seq).toBe(8);
  });

  test('takes a new device id if a forged event has used its id with a seq that no device reaches', async () => {
    const store = create();
    const keep: EventBody = { kind: 'conceptKept', concept: 'lease' };
    await unwrapValue(store.append([keep], noon));
    const { device } = await unwrapValue(store.summary());
    const head = { id: `${device}-${MAX_SEQ}-x`, device, seq: MAX_SEQ, at: 5, offset: 0, tick: 5 };
    await unwrapValue(store.merge([{ ...head, kind: 'conceptKept', concept: 'quorum' }]));
    const [event] = await unwrapValue(store.append([{ kind: 'conceptDropped', concept: 'lease' }], noon));
    expect(event?.seq).toBe(1);
    expect(event?.device).not.toBe(device);
    expect(await unwrapValue(store.summary())).toEqual({ events: 3, device: event?.device });
  });

  test('uses only seqs above those in a clock correction, so that the correction never applies to later events', async () => {
    const store = create();
    const { device } = await unwrapValue(store.summary());
    const correction = { id: 'z-1-x', device: 'z', seq: 1, at: 5, offset: 0, tick: 5, kind: 'clockCorrected' } as const;
    await unwrapValue(store.merge([{ ...correction, seen: [{ device, seq: 7 }] }]));
    const [event] = await unwrapValue(store.append([{ kind: 'conceptKept', concept: 'lease' }], noon));
    expect(event?.seq).toBe(8);
  });

  test('deletes everything, and then has a new device id', async () => {
    const store = create();
    const { device } = await unwrapValue(store.summary());
    await grade(store, 'lease', 'good', NOON_MS);
    await unwrapValue(store.deleteEverything());
    const after = await unwrapValue(store.summary());
    expect(after.events).toBe(0);
    expect(after.device).not.toBe(device);
    expect(await allRows(store)).toEqual(new Set());
    expect(await grade(store, 'lease', 'good', NOON_MS)).toMatchObject([{ seq: 1, device: after.device }]);
  });

  test('tells its listeners which kinds of subjects have changed, until they unsubscribe', async () => {
    const store = create();
    const heard: (readonly SubjectKind[])[] = [];
    const stop = store.subscribe((kinds) => heard.push([...kinds].sort()));
    await grade(store, 'lease', 'good', NOON_MS);
    const other: LogEvent = {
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
    await unwrapValue(store.merge([other]));
    await unwrapValue(store.merge([other]));
    stop();
    await unwrapValue(store.deleteEverything());
    expect(heard).toEqual([['card', 'day'], ['settings']]);
  });

  test('writes every event exactly once if several calls record at the same time', async () => {
    const store = create();
    const keep = (concept: string) => unwrapValue(store.append([{ kind: 'conceptKept', concept }], noon));
    const events = (await Promise.all(['lease', 'quorum', 'fencing'].map(keep))).flat();
    expect(new Set(events.map(({ seq }) => seq))).toEqual(new Set([1, 2, 3]));
    expect(new Set(events.map(({ tick }) => tick)).size).toBe(3);
    const rows: readonly RowsByKind['concept'][] = await unwrapValue(store.rows('concept'));
    expect(rows).toHaveLength(3);
  });
});
