// @vitest-environment happy-dom
import { openDB } from 'idb';
import { describe, expect, test } from 'vitest';
import type { LogEvent } from '#study/progress/log/event.ts';
import { sortEvents } from '#study/progress/log/event-order.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import { hasWritingContent, hasWritingConflict, getFieldText, getFieldTexts } from '#study/progress/writing/writing.ts';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { migrateLegacyTexts } from '#device/services/study/legacy-texts.ts';
import { resetIndexedDb, openTestStore, unwrapValue } from '#tests/support/stores.ts';
import { sample } from './samples.ts';

interface Dump {
  readonly localStorage: Readonly<Record<string, string>>;
  readonly databases: readonly {
    readonly name: string;
    readonly version: number;
    readonly stores: readonly {
      readonly name: string;
      readonly keyPath: string | string[] | null;
      readonly indexes: readonly { readonly name: string; readonly keyPath: string; readonly multiEntry: boolean }[];
      readonly records: readonly (readonly [IDBValidKey, unknown])[];
    }[];
  }[];
}

const clock = { now: () => ({ at: Date.UTC(2027, 0, 1), offset: 0 }) };

/** Puts a browser into the state in which a release has left it. Returns the records of each store. */
async function leftBy(release: string) {
  const dump = JSON.parse(sample(`storage-${release}.jsonl`)) as Dump;
  resetIndexedDb();
  localStorage.clear();
  for (const [key, value] of Object.entries(dump.localStorage)) localStorage.setItem(key, value);
  for (const { name, version, stores } of dump.databases) {
    const database = await openDB(name, version, {
      upgrade: (created) => {
        for (const { name: storeName, keyPath, indexes, records } of stores) {
          const store = created.createObjectStore(storeName, { keyPath });
          for (const index of indexes) store.createIndex(index.name, index.keyPath, index);
          for (const [key, value] of records) void store.put(value, keyPath === null ? key : undefined);
        }
      },
    });
    database.close();
  }
  const stores = dump.databases.flatMap((database) => database.stores);
  return <Value>(name: string) =>
    stores.filter((store) => store.name === name).flatMap(({ records }) => records.map(([, value]) => value as Value));
}

// The browser tests run the real build of 3c1a735d, and update it with its database.
describe.each(['6194620', '4fa14d85'])('what %s has stored', (release) => {
  test('keeps every event, due day and answer of a design review', async () => {
    const recordsOf = await leftBy(release);
    const progress = openTestStore({ name: 'quorum' });
    const events = [
      ...recordsOf<{ event: LogEvent }>('events').map(({ event }) => event),
      ...recordsOf<{ events: LogEvent[] }>('log').flatMap((record) => record.events),
    ];
    expect(events.length).toBeGreaterThan(100);
    expect(await unwrapValue(progress.events())).toEqual(sortEvents(events));

    const rowsOf = <Row>(kind: string) =>
      recordsOf<{ subject: string; row: Row }>('rows').flatMap(({ subject, row }) =>
        subject.startsWith(kind) ? [row] : [],
      );
    const schedule = ({ card, dueDay, isSuspended, reworded }: CardRow) => [
      card,
      dueDay,
      isSuspended,
      reworded?.prompt,
      reworded?.answer,
    ];
    expect((await unwrapValue(progress.rows('card'))).map(schedule)).toEqual(rowsOf<CardRow>('card:').map(schedule));

    const reviews = (await unwrapValue(progress.rows('designReview'))).filter(hasWritingContent);
    const before = rowsOf<{ system: string; answers: object; isDeleted: boolean }>('designReview:').filter(
      ({ isDeleted }) => !isDeleted,
    );
    expect(before).toHaveLength(1);
    expect(reviews.map(getFieldTexts)).toEqual(before.map(({ system, answers }) => ({ system, ...answers })));
    expect(reviews.some(hasWritingConflict)).toBe(false);
  });

  test('outside the log moves into it once, so that a backup holds it', async () => {
    const [setUp] = (await leftBy(release))<{ name: string; link: string }>('setUps');
    const progress = openTestStore({ name: 'quorum' });
    await migrateLegacyTexts({ progress, clock });
    const { text, events } = await unwrapValue(createBackupService({ progress, clock }).exportBackup());
    await migrateLegacyTexts({ progress, clock });
    expect((await unwrapValue(progress.summary())).events).toBe(events);

    const other = openTestStore({ name: 'other' });
    await unwrapValue(createBackupService({ progress: other, clock }).restore(text));
    expect(getFieldText(await unwrapValue(other.row('labSetUp', 'My cluster')), 'link')).toBe(setUp?.link);
    const answers = release === '6194620' ? [] : [{ text: 'Silence looks the same in both cases.' }];
    expect((await unwrapValue(other.rows('answer'))).map(getFieldTexts)).toEqual(answers);
  });
});

test('old texts stay where they are while the log cannot take them', async () => {
  await leftBy('4fa14d85');
  const full = { ...openTestStore(), append: async () => ({ ok: false, error: { kind: 'quota' } }) as const };
  await migrateLegacyTexts({ progress: full, clock });
  const progress = openTestStore();
  await migrateLegacyTexts({ progress, clock });
  expect((await unwrapValue(progress.summary())).events).toBe(2);
});

test.each([
  ['phone', 'laptop'],
  ['laptop', 'phone'],
])(
  'two answers that 4fa14d85 changed on two devices both survive when the %s restores from the %s',
  async (...devices) => {
    resetIndexedDb();
    const progress = openTestStore();
    for (const device of devices) {
      await unwrapValue(createBackupService({ progress, clock }).restore(sample(`exchange-${device}.jsonl`)));
    }
    const [review, ...others] = (await unwrapValue(progress.rows('designReview'))).filter(hasWritingContent);
    const first = [1, 2, 3, 5].map((number) => `First answer to question ${number}.`);
    expect(others).toEqual([]);
    expect(review?.versions.map(({ text }) => text).sort()).toEqual([
      'Changed on the laptop.',
      'Changed on the phone.',
      ...first,
      'Parcel lockers',
    ]);
  },
);
