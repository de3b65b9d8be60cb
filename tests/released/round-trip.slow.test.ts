/** Runs the storage code from release 4fa14d85 alongside the current code. */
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

const currentCode = { createIndexedDbStore, createBackupService };
const releasedCode = (await import(new URL('samples/store-4fa14d85.js', import.meta.url).href)) as typeof currentCode;
const clock = { now: () => ({ at: Date.UTC(2026, 2, 1, 12), offset: 60 }) };

function openApp(storageCode: typeof currentCode, name: string) {
  const progress = storageCode.createIndexedDbStore({ ...fakeDatabaseDependencies(), name });
  return { progress, backup: storageCode.createBackupService({ progress, clock }) };
}

/** One event of every kind, plus one for every setting, every kind of writing and every type of response. */
const allEventBodies: readonly EventBody[] = [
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

async function openAppWithAllEvents(name: string) {
  resetIndexedDb();
  const app = openApp(currentCode, name);
  for (const body of allEventBodies) await unwrapValue(app.progress.append([body], clock.now()));
  return app;
}

const losslessRestore = { leftOut: [], missing: 0 };

test('a backup with every kind of event survives a round trip through 4fa14d85', async () => {
  const sourceApp = await openAppWithAllEvents('first');
  const oldApp = openApp(releasedCode, 'old');
  const destinationApp = openApp(currentCode, 'last');
  const oldAppRestore = await unwrapValue(
    oldApp.backup.restore((await unwrapValue(sourceApp.backup.exportBackup())).text),
  );
  expect(oldAppRestore).toMatchObject({ ...losslessRestore, added: allEventBodies.length });
  expect(oldAppRestore.ofUnknownKind).toBeGreaterThan(writingKinds.length);
  const destinationRestore = await unwrapValue(
    destinationApp.backup.restore((await unwrapValue(oldApp.backup.exportBackup())).text),
  );
  expect(destinationRestore).toMatchObject({ ...losslessRestore, added: allEventBodies.length, ofUnknownKind: 0 });

  // Once the old app is updated, it can interpret the unknown events that it stored.
  oldApp.progress.close();
  for (const { progress } of [destinationApp, openApp(currentCode, 'old')]) {
    expect(await unwrapValue(progress.events())).toEqual(await unwrapValue(sourceApp.progress.events()));
    for (const kind of allSubjectKinds) {
      expect(await unwrapValue(progress.rows(kind))).toEqual(await unwrapValue(sourceApp.progress.rows(kind)));
    }
  }
});

test('after a rollback, 4fa14d85 can’t use the newer database, but can still export a complete backup of it', async () => {
  const { progress } = await openAppWithAllEvents('shared');
  const log = await unwrapValue(progress.events());
  progress.close();
  const oldApp = openApp(releasedCode, 'shared');
  // In that release, a result's `error` field is called `fault`.
  expect(await oldApp.progress.rows('card')).toMatchObject({ ok: false, fault: { kind: 'newer' } });
  const destinationApp = openApp(currentCode, 'other');
  await unwrapValue(destinationApp.backup.restore((await unwrapValue(oldApp.backup.exportBackup())).text));
  expect(await unwrapValue(destinationApp.progress.events())).toEqual(log);
});

test('the largest import survives a round trip through 4fa14d85, and ten such imports fit in a backup', async () => {
  resetIndexedDb();
  const destinationApp = openApp(currentCode, 'last');
  const cards = Array.from({ length: 20_000 }, (_, index) =>
    buildWritingEdit(`own-${index}`, undefined, {
      prompt: `Question ${index}?`,
      answer: 'A "quoted" word. '.repeat(58),
    }),
  );
  const logEnd = { device: 'phone', nextSeq: 1, nextTick: 0 };
  const events = stampEvents(logEnd, [], buildTextsWrittenEvents('ownCard', cards, 'import'), clock.now(), 'n').events;
  const file = new Blob([serialiseBackup(events, 'phone', clock.now().at)]);
  expect(file.size).toBeGreaterThan(20_000_000);
  expect(10 * file.size).toBeLessThan(MAX_BACKUP_BYTES);
  const oldApp = openApp(releasedCode, 'old');
  expect(await unwrapValue(oldApp.backup.restore(file))).toMatchObject({ ...losslessRestore, added: events.length });
  const reexportedFile = new Blob([(await unwrapValue(oldApp.backup.exportBackup())).text]);
  expect(await unwrapValue(destinationApp.backup.restore(reexportedFile))).toMatchObject({
    ...losslessRestore,
    added: events.length,
  });
  expect(await unwrapValue(destinationApp.progress.rows('ownCard'))).toHaveLength(20_000);
});
