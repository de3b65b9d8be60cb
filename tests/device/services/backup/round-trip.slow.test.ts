import { expect, test } from 'vitest';
import type { EventBody } from '#study/progress/log/event.ts';
import { MAX_BACKUP_BYTES } from '#study/progress/log/log-limits.ts';
import { stampEvents } from '#study/progress/log/log-end.ts';
import { defaultSettings, type SettingName } from '#study/progress/log/settings.ts';
import { buildWritingEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { writingKinds } from '#study/progress/writing/writing.ts';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { serialiseBackup } from '#device/storage/backup/backup-text.ts';
import { allSubjectKinds } from '#device/storage/rows/subject-kinds.ts';
import { sampleItems } from '#tests/study/assessment/sample-items.ts';
import { eventExamples, exampleEventBodies } from '#tests/support/event-examples.ts';
import { buildItemResponse } from '#tests/support/responses.ts';
import { resetIndexedDb, openTestStore, unwrapValue } from '#tests/support/stores.ts';

const clock = { now: () => ({ at: Date.UTC(2026, 2, 1, 12), offset: 60 }) };

function openApp(name: string) {
  const progress = openTestStore({ name });
  return { progress, backup: createBackupService({ progress, clock }) };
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

const losslessRestore = { leftOut: [], missing: 0, ofUnknownKind: 0 };

test('every kind of event survives a backup, and gives the same rows on the other device', async () => {
  resetIndexedDb();
  const [phone, laptop] = [openApp('phone'), openApp('laptop')];
  for (const body of allEventBodies) await unwrapValue(phone.progress.append([body], clock.now()));
  const report = await unwrapValue(laptop.backup.restore((await unwrapValue(phone.backup.exportBackup())).text));
  expect(report).toMatchObject({ ...losslessRestore, added: allEventBodies.length });
  expect(await unwrapValue(laptop.progress.events())).toEqual(await unwrapValue(phone.progress.events()));
  for (const kind of allSubjectKinds) {
    expect(await unwrapValue(laptop.progress.rows(kind))).toEqual(await unwrapValue(phone.progress.rows(kind)));
  }
});

test('the largest import survives a backup, and ten such imports fit in one', async () => {
  resetIndexedDb();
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
  const laptop = openApp('laptop');
  expect(await unwrapValue(laptop.backup.restore(file))).toMatchObject({ ...losslessRestore, added: events.length });
  expect(await unwrapValue(laptop.progress.rows('ownCard'))).toHaveLength(20_000);
});
