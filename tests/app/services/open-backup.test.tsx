/** Tests that a backup is whole on a full disk. */
import 'fake-indexeddb/auto';
import { IDBObjectStore } from 'fake-indexeddb';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { openBackupServices } from '#app/services/open-backup.ts';
import { failed } from '#base/result.ts';
import { createBackupFile } from '#device/services/backup/backup-with-images.ts';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { moveJournalToLog } from '#device/services/journal/journal-to-log.ts';
import { buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { createShippedDatabase, shippedSchemas } from '#tests/device/storage/database/shipped-schemas.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { buildNextEvent } from '#tests/support/histories.ts';
import { openTestStore, resetIndexedDb, unwrapError, unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents } from '#tests/support/studying.ts';

const log = [buildNextEvent([], 'veteran', { kind: 'conceptKept', concept: 'lease' }, 0)];

beforeEach(resetIndexedDb);
afterEach(() => void vi.restoreAllMocks());

function fillDisk(): void {
  for (const method of ['add', 'put'] as const) {
    vi.spyOn(IDBObjectStore.prototype, method).mockImplementation(() => {
      throw new DOMException('', 'QuotaExceededError');
    });
  }
}

const parseEvents = (backupText: string): readonly unknown[] =>
  backupText
    .trim()
    .split('\n')
    .slice(1)
    .map((line) => JSON.parse(line));

test.each(shippedSchemas)(
  'without space to update a database with schema $schema, its log can still be saved',
  async (shippedSchema) => {
    await createShippedDatabase(shippedSchema, 'progress', log);
    fillDisk();
    let rebuildFraction = 1;
    const progress = openTestStore({ onRebuild: (fraction) => (rebuildFraction = fraction) });
    const { text } = await unwrapValue(createBackupService({ ...fakeServices(), progress }).exportBackup());
    expect(parseEvents(text)).toEqual(log);
    expect(await unwrapError(progress.rows('concept'))).toEqual({ kind: 'update-needs-space' });
    expect(rebuildFraction).toBe(1);
  },
);

test.each([
  ['with', false],
  ['without', true],
])(
  '%s an update pending, a backup has the journal’s answers exactly as the log gets them later',
  async (_, isUpdated) => {
    await createShippedDatabase(shippedSchemas.at(-1)!, 'progress', log);
    const services = { ...fakeServices(), progress: openTestStore() };
    if (isUpdated) await unwrapValue(services.progress.summary());
    fillDisk();
    services.journal.add([{ kind: 'sectionRead', section: 'two-harbours', module: '9.1' }], services.clock.now());
    // Each answer's schedule depends on the previous answer.
    for (const grade of ['good', 'easy', 'again'] as const) {
      services.advanceTime({ days: 2 });
      const answer = { kind: 'recallAnswered', card: 'ferry-needs-two', major: 1, grade, elapsedMs: 4000 } as const;
      services.journal.add([answer], services.clock.now());
    }
    const { text } = await unwrapValue(openBackupServices(services).backup.exportBackup());
    expect(parseEvents(text)).toHaveLength(5);

    vi.restoreAllMocks();
    expect(await moveJournalToLog(services)).toBeNull();
    expect(parseEvents(text)).toEqual(await unwrapValue(services.progress.events()));
  },
);

test('a backup includes a reminder’s hour that was stored outside the log', async () => {
  const { backup } = openBackupServices(fakeServices());
  localStorage.setItem('quorum.reminder-hour', '7');
  const { text } = await unwrapValue(backup.exportBackup());
  expect(parseEvents(text)).toMatchObject([{ kind: 'settingChanged', name: 'reminderHour', value: 7 }]);
  expect(localStorage.getItem('quorum.reminder-hour')).toBeNull();
});

test('if there’s no space to pack the images, the rest of the backup is still saved', async () => {
  const services = fakeServices();
  const texts = { prompt: `![](image:${'a'.repeat(32)})`, answer: 'A ferry', markup: 'markdown' };
  await appendTestEvents(services, ...buildTextsWrittenEvents('ownCard', [{ key: 'ferry', texts }], 'first'));
  const images = { ...services.images, sizes: async () => failed({ kind: 'quota' } as const) };
  const file = await unwrapValue(createBackupFile({ backup: createBackupService(services), images }));
  expect(file).toMatchObject({ content: expect.stringContaining('A ferry'), imageError: { kind: 'quota' } });
});
