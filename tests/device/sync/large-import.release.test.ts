import { expect, test } from 'vitest';
import { editOf, textsWritten } from '#study/progress/writing/writing-edits.ts';
import { textOf } from '#study/progress/writing/writing.ts';
import { LARGEST_DOWNLOAD_BYTES } from '#device/sync/sync-limits.ts';
import { valueOf } from '#tests/support/stores.ts';
import { memoryRemote } from '#tests/support/sync/memory-remote.ts';
import { MORNING_MS, syncingDevice } from '#tests/support/sync/syncing-device.ts';

const CARDS = 20_000;

test('an import of 20,000 cards reaches the other device, and the next answer does not send it again', async () => {
  const remote = memoryRemote();
  const laptop = await syncingDevice(remote);
  const phone = await syncingDevice(remote);
  const edits = Array.from({ length: CARDS }, (_, index) =>
    editOf(`own-${index}`, undefined, {
      prompt: `Frage ${index}: 合意とは何か`,
      answer: `Antwort ${index} `.repeat(20),
    }),
  );
  await valueOf(laptop.store.append(textsWritten('ownCard', edits, 'import'), { at: MORNING_MS, offset: 0 }));
  for (const device of [laptop, phone, laptop]) await valueOf(device.sync());
  expect(remote.files.size).toBeGreaterThan(3);
  for (const { content } of remote.files.values()) expect(content.length).toBeLessThan(LARGEST_DOWNLOAD_BYTES);
  expect(await valueOf(phone.store.rows('ownCard'))).toHaveLength(CARDS);
  expect(textOf(await valueOf(phone.store.row('ownCard', 'own-19999')), 'prompt')).toBe('Frage 19999: 合意とは何か');

  remote.calls.length = 0;
  await laptop.keep('lease');
  await valueOf(laptop.sync());
  expect(remote.calls).toHaveLength(2);
  expect(remote.files.get(remote.calls[1]?.replace('write ', '') ?? '')?.content.length).toBeLessThan(30_000);
});
