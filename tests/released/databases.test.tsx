import { describe, expect, test } from 'vitest';
import type { CardRow } from '#study/progress/projections/rows.ts';
import {
  hasWritingContent,
  hasWritingConflict,
  getFieldText,
  getFieldTexts,
  writingKinds,
  type WritingRow,
} from '#study/progress/writing/writing.ts';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { listSnapshots, readSnapshot } from '#device/services/snapshots/snapshot-cache.ts';
import { createMemorySnapshotCache } from '#tests/support/snapshot-cache.ts';
import { migrateLegacyTexts } from '#device/services/study/legacy-texts.ts';
import { resetIndexedDb, openTestStore, unwrapValue } from '#tests/support/stores.ts';
import { releases, releasesWithSync, sample } from './samples.ts';
import {
  listDumpEvents,
  listDumpRecords,
  readStorageDump,
  restoreStorageDump,
  type StorageDump,
} from './storage-dump.ts';

const clock = { now: () => ({ at: Date.UTC(2027, 0, 1), offset: 0 }) };

async function restoreReleaseStorage(release: string): Promise<StorageDump> {
  const dump = readStorageDump(release);
  resetIndexedDb();
  localStorage.clear();
  await restoreStorageDump(dump);
  return dump;
}

const listStoredRows = <Row,>(dump: StorageDump, kind: string) =>
  listDumpRecords<{ subject: string; row: Row }>(dump, 'rows').flatMap(({ subject, row }) =>
    subject.startsWith(`${kind}:`) ? [row] : [],
  );

test.each(releases)('the database of %s keeps every event, due day and rewording', async (release) => {
  const dump = await restoreReleaseStorage(release);
  const progress = openTestStore({ name: 'quorum' });
  expect(listDumpEvents(dump).length).toBeGreaterThan(30);
  expect(await unwrapValue(progress.events())).toEqual(listDumpEvents(dump));
  const pickCardFields = ({ card, dueDay, isSuspended, reworded }: CardRow) => [
    card,
    dueDay,
    isSuspended,
    reworded?.prompt,
    reworded?.answer,
  ];
  expect((await unwrapValue(progress.rows('card'))).map(pickCardFields)).toEqual(
    listStoredRows<CardRow>(dump, 'card').map(pickCardFields),
  );
});

describe.each(releasesWithSync)('data stored by %s', (release) => {
  test('keeps every text that the learner typed', async () => {
    const dump = await restoreReleaseStorage(release);
    const progress = openTestStore({ name: 'quorum' });
    expect(listStoredRows(dump, 'ownCard')).not.toEqual([]);
    for (const kind of writingKinds.filter((writingKind) => writingKind !== 'wording')) {
      const storedTexts = listStoredRows<WritingRow>(dump, kind).map(getFieldTexts);
      expect((await unwrapValue(progress.rows(kind))).map(getFieldTexts)).toEqual(storedTexts);
    }
  });

  test('has an automatic copy that restores whole', async () => {
    const cache = createMemorySnapshotCache();
    for (const { url, type, body } of readStorageDump(release).snapshots ?? []) {
      await cache.put(url, new Response(body, { headers: { 'content-type': type } }));
    }
    const [snapshot] = await listSnapshots(cache);
    resetIndexedDb();
    const backup = createBackupService({ progress: openTestStore(), clock });
    const report = await unwrapValue(backup.restore((await readSnapshot(cache, snapshot!))!));
    expect(report).toMatchObject({ added: snapshot!.events, leftOut: [], missing: 0 });
  });
});

describe.each(['6194620', '4fa14d85'])('data stored by %s', (release) => {
  test('keeps every design review answer', async () => {
    const dump = await restoreReleaseStorage(release);
    const progress = openTestStore({ name: 'quorum' });
    const reviews = (await unwrapValue(progress.rows('designReview'))).filter(hasWritingContent);
    const storedReviews = listStoredRows<{ system: string; answers: object; isDeleted: boolean }>(
      dump,
      'designReview',
    ).filter(({ isDeleted }) => !isDeleted);
    expect(storedReviews).toHaveLength(1);
    expect(reviews.map(getFieldTexts)).toEqual(storedReviews.map(({ system, answers }) => ({ system, ...answers })));
    expect(reviews.some(hasWritingConflict)).toBe(false);
  });

  test('outside the log is migrated into the log once, so that backups include it', async () => {
    const [setUp] = listDumpRecords<{ name: string; link: string }>(await restoreReleaseStorage(release), 'setUps');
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
