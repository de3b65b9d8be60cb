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

interface StorageDump {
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

/**
 * Restores the browser storage that a release left behind. Returns a function that lists a store's records by its name.
 */
async function restoreReleaseStorage(release: string) {
  const dump = JSON.parse(sample(`storage-${release}.jsonl`)) as StorageDump;
  resetIndexedDb();
  localStorage.clear();
  for (const [key, value] of Object.entries(dump.localStorage)) localStorage.setItem(key, value);
  for (const { name, version, stores } of dump.databases) {
    const database = await openDB(name, version, {
      upgrade: (newDatabase) => {
        for (const { name: storeName, keyPath, indexes, records } of stores) {
          const store = newDatabase.createObjectStore(storeName, { keyPath });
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

// 3c1a735d isn't listed, because the browser tests run its real build and then update the app with its database intact.
describe.each(['6194620', '4fa14d85'])('data stored by %s', (release) => {
  test('keeps every event, due day and design review answer', async () => {
    const getRecords = await restoreReleaseStorage(release);
    const progress = openTestStore({ name: 'quorum' });
    const events = [
      ...getRecords<{ event: LogEvent }>('events').map(({ event }) => event),
      ...getRecords<{ events: LogEvent[] }>('log').flatMap((record) => record.events),
    ];
    expect(events.length).toBeGreaterThan(100);
    expect(await unwrapValue(progress.events())).toEqual(sortEvents(events));

    const getStoredRows = <Row>(subjectPrefix: string) =>
      getRecords<{ subject: string; row: Row }>('rows').flatMap(({ subject, row }) =>
        subject.startsWith(subjectPrefix) ? [row] : [],
      );
    const pickCardFields = ({ card, dueDay, isSuspended, reworded }: CardRow) => [
      card,
      dueDay,
      isSuspended,
      reworded?.prompt,
      reworded?.answer,
    ];
    expect((await unwrapValue(progress.rows('card'))).map(pickCardFields)).toEqual(
      getStoredRows<CardRow>('card:').map(pickCardFields),
    );

    const reviews = (await unwrapValue(progress.rows('designReview'))).filter(hasWritingContent);
    const storedReviews = getStoredRows<{ system: string; answers: object; isDeleted: boolean }>(
      'designReview:',
    ).filter(({ isDeleted }) => !isDeleted);
    expect(storedReviews).toHaveLength(1);
    expect(reviews.map(getFieldTexts)).toEqual(storedReviews.map(({ system, answers }) => ({ system, ...answers })));
    expect(reviews.some(hasWritingConflict)).toBe(false);
  });

  test('outside the log is migrated into the log once, so that backups include it', async () => {
    const [setUp] = (await restoreReleaseStorage(release))<{ name: string; link: string }>('setUps');
    const progress = openTestStore({ name: 'quorum' });
    await migrateLegacyTexts({ progress, clock });
    const { text, events } = await unwrapValue(createBackupService({ progress, clock }).exportBackup());
    await migrateLegacyTexts({ progress, clock });
    expect((await unwrapValue(progress.summary())).events).toBe(events);

    const otherStore = openTestStore({ name: 'other' });
    await unwrapValue(createBackupService({ progress: otherStore, clock }).restore(text));
    expect(getFieldText(await unwrapValue(otherStore.row('labSetUp', 'My cluster')), 'link')).toBe(setUp?.link);
    const answers = release === '6194620' ? [] : [{ text: 'Silence looks the same in both cases.' }];
    expect((await unwrapValue(otherStore.rows('answer'))).map(getFieldTexts)).toEqual(answers);
  });
});

test('legacy texts are kept for a later migration if the log can’t store them', async () => {
  await restoreReleaseStorage('4fa14d85');
  const fullStore = { ...openTestStore(), append: async () => ({ ok: false, error: { kind: 'quota' } }) as const };
  await migrateLegacyTexts({ progress: fullStore, clock });
  const progress = openTestStore();
  await migrateLegacyTexts({ progress, clock });
  expect((await unwrapValue(progress.summary())).events).toBe(2);
});

test.each([
  ['phone', 'laptop'],
  ['laptop', 'phone'],
])(
  'two answers edited on different devices in 4fa14d85 both survive when the %s restores from the %s',
  async (...devices) => {
    resetIndexedDb();
    const progress = openTestStore();
    for (const device of devices) {
      await unwrapValue(createBackupService({ progress, clock }).restore(sample(`exchange-${device}.jsonl`)));
    }
    const [review, ...otherReviews] = (await unwrapValue(progress.rows('designReview'))).filter(hasWritingContent);
    const unchangedAnswers = [1, 2, 3, 5].map((number) => `First answer to question ${number}.`);
    expect(otherReviews).toEqual([]);
    expect(review?.versions.map(({ text }) => text).sort()).toEqual([
      'Changed on the laptop.',
      'Changed on the phone.',
      ...unchangedAnswers,
      'Parcel lockers',
    ]);
  },
);
