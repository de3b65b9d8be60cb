import { expect, test } from 'vitest';
import { restoreBackupFile } from '#device/services/backup/backup-with-images.ts';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { unwrapValue } from '#tests/support/stores.ts';
import { linesOf, sample, sampleFile } from './samples.ts';

test('the ZIP backup from 37c2a1b7 restores every event, and the two images on its cards', async () => {
  const services = fakeServices();
  const servicesWithBackup = { ...services, backup: createBackupService(services) };
  const { images } = await unwrapValue(
    restoreBackupFile(servicesWithBackup, sampleFile('backup-37c2a1b7.zip'), () => {}),
  );
  const text = sample('backup-37c2a1b7.jsonl');
  const events = linesOf(text)
    .slice(1)
    .map((line): unknown => JSON.parse(line));
  expect(new Set(await unwrapValue(services.progress.events()))).toEqual(new Set(events));
  expect(images?.damaged).toBe(0);
  const imageIds = [...(await unwrapValue(services.images.sizes())).keys()];
  expect(imageIds).toHaveLength(2);
  for (const id of imageIds) expect(text).toContain(id);
});
