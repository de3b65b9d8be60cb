import { expect, test } from 'vitest';
import { buildWritingEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { getFieldText } from '#study/progress/writing/writing.ts';
import { MAX_SYNC_DOWNLOAD_BYTES } from '#optional/sync/worker/sync-limits.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { createMemoryRemote } from '#tests/optional/sync/support/memory-remote.ts';
import { MORNING_MS, createSyncingDevice } from '#tests/optional/sync/support/syncing-device.ts';

const CARD_COUNT = 20_000;

test('an import of 20,000 cards reaches the other device, and the next answer does not send it again', async () => {
  const remote = createMemoryRemote();
  const laptop = await createSyncingDevice(remote);
  const phone = await createSyncingDevice(remote);
  const edits = Array.from({ length: CARD_COUNT }, (_, index) =>
    buildWritingEdit(`own-${index}`, undefined, {
      prompt: `Frage ${index}: 合意とは何か`,
      answer: `Antwort ${index} `.repeat(20),
    }),
  );
  await unwrapValue(
    laptop.store.append(buildTextsWrittenEvents('ownCard', edits, 'import'), { at: MORNING_MS, offset: 0 }),
  );
  for (const device of [laptop, phone, laptop]) await unwrapValue(device.sync());
  expect(remote.files.size).toBeGreaterThan(3);
  for (const { content } of remote.files.values()) expect(content.length).toBeLessThan(MAX_SYNC_DOWNLOAD_BYTES);
  expect(await unwrapValue(phone.store.rows('ownCard'))).toHaveLength(CARD_COUNT);
  expect(getFieldText(await unwrapValue(phone.store.row('ownCard', 'own-19999')), 'prompt')).toBe(
    'Frage 19999: 合意とは何か',
  );

  remote.calls.length = 0;
  await laptop.keepConcept('lease');
  await unwrapValue(laptop.sync());
  // The sync only lists the files and writes a small one.
  expect(remote.calls).toHaveLength(2);
  expect(remote.files.get(remote.calls[1]?.replace('write ', '') ?? '')?.content.length).toBeLessThan(30_000);
});
