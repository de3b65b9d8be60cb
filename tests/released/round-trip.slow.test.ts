/** Runs the storage code of the release 4fa14d85 beside today's. */
import { expect, test } from 'vitest';
import type { EventBody } from '#study/progress/log/event.ts';
import { MAX_BACKUP_BYTES } from '#study/progress/log/log-limits.ts';
import { stampEvents } from '#study/progress/log/log-end.ts';
import { defaultSettings, type SettingName } from '#study/progress/log/settings.ts';
import { buildWritingEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { writingKinds } from '#study/progress/writing/writing.ts';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { serialiseBackup } from '#device/storage/backup-text.ts';
import { createIndexedDbStore } from '#device/storage/indexeddb-store.ts';
import { allSubjectKinds } from '#device/storage/subject-kinds.ts';
import { sampleItems } from '#tests/study/assessment/sample-items.ts';
import { eventExamples, exampleEventBodies } from '#tests/support/event-examples.ts';
import { buildItemResponse } from '#tests/support/responses.ts';
import { resetIndexedDb, fakeDatabaseDependencies, unwrapValue } from '#tests/support/stores.ts';

const today = { createIndexedDbStore, createBackupService };
const released = (await import(new URL('samples/store-4fa14d85.js', import.meta.url).href)) as typeof today;
const clock = { now: () => ({ at: Date.UTC(2026, 2, 1, 12), offset: 60 }) };

function open(app: typeof today, name: string) {
  const progress = app.createIndexedDbStore({ ...fakeDatabaseDependencies(), name });
  return { progress, backup: app.createBackupService({ progress, clock }) };
}

/** Every kind of event, and of the kinds that have variants, every setting, kind of writing and form of answer. */
const everything: readonly EventBody[] = [
  ...exampleEventBodies,
  ...writingKinds.flatMap((kind) =>
    buildTextsWrittenEvents(kind, [buildWritingEdit('key', undefined, { text: kind })], 'first'),
  ),
  ...Object.entries(defaultSettings).map(([name, value]) => ({
    kind: 'settingChanged' as const,
    name: name as SettingName,
    value,
  })),
  ...Object.values(sampleItems).map((item) => ({
    ...eventExamples.checkAnswered,
    kind: 'checkAnswered' as const,
    response: buildItemResponse(item, true),
  })),
];

async function writeEverything(name: string) {
  resetIndexedDb();
  const app = open(today, name);
  for (const body of everything) await unwrapValue(app.progress.append([body], clock.now()));
  return app;
}

const whole = { leftOut: [], missing: 0 };

test('a backup with every kind of event goes through 4fa14d85 and back, and loses nothing', async () => {
  const first = await writeEverything('first');
  const old = open(released, 'old');
  const last = open(today, 'last');
  const there = await unwrapValue(old.backup.restore((await unwrapValue(first.backup.exportBackup())).text));
  expect(there).toMatchObject({ ...whole, added: everything.length });
  expect(there.ofUnknownKind).toBeGreaterThan(writingKinds.length);
  const back = await unwrapValue(last.backup.restore((await unwrapValue(old.backup.exportBackup())).text));
  expect(back).toMatchObject({ ...whole, added: everything.length, ofUnknownKind: 0 });

  // The old app is then updated, and makes sense of what it has kept.
  old.progress.close();
  for (const { progress } of [last, open(today, 'old')]) {
    expect(await unwrapValue(progress.events())).toEqual(await unwrapValue(first.progress.events()));
    for (const kind of allSubjectKinds) {
      expect(await unwrapValue(progress.rows(kind))).toEqual(await unwrapValue(first.progress.rows(kind)));
    }
  }
});

test('after a rollback, 4fa14d85 cannot use the newer database, but it saves a whole backup of it', async () => {
  const { progress } = await writeEverything('shared');
  const log = await unwrapValue(progress.events());
  progress.close();
  const old = open(released, 'shared');
  // That release calls the error of a result `fault`.
  expect(await old.progress.rows('card')).toMatchObject({ ok: false, fault: { kind: 'newer' } });
  const other = open(today, 'other');
  await unwrapValue(other.backup.restore((await unwrapValue(old.backup.exportBackup())).text));
  expect(await unwrapValue(other.progress.events())).toEqual(log);
});

test('the largest import goes through 4fa14d85 and back, and ten of them fit into a backup', async () => {
  resetIndexedDb();
  const last = open(today, 'last');
  const cards = Array.from({ length: 20_000 }, (_, index) =>
    buildWritingEdit(`own-${index}`, undefined, {
      prompt: `Question ${index}?`,
      answer: 'A "quoted" word. '.repeat(58),
    }),
  );
  const end = { device: 'phone', nextSeq: 1, nextTick: 0 };
  const written = stampEvents(end, [], buildTextsWrittenEvents('ownCard', cards, 'import'), clock.now(), 'n').events;
  const file = new Blob([serialiseBackup(written, 'phone', clock.now().at)]);
  expect(file.size).toBeGreaterThan(20_000_000);
  expect(10 * file.size).toBeLessThan(MAX_BACKUP_BYTES);
  const old = open(released, 'old');
  expect(await unwrapValue(old.backup.restore(file))).toMatchObject({ ...whole, added: written.length });
  const back = new Blob([(await unwrapValue(old.backup.exportBackup())).text]);
  expect(await unwrapValue(last.backup.restore(back))).toMatchObject({ ...whole, added: written.length });
  expect(await unwrapValue(last.progress.rows('ownCard'))).toHaveLength(20_000);
});
