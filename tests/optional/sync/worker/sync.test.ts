import { expect, test } from 'vitest';
import { failed } from '#base/result.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { syncNeedsAttention } from '#optional/sync/services/sync-status.ts';
import { formatSyncFileName } from '#optional/sync/worker/file-names.ts';
import { MAX_SYNC_DOWNLOAD_BYTES, MAX_DECOMPRESSED_FILE_BYTES } from '#optional/sync/worker/sync-limits.ts';
import { importSyncKey, seal } from '#optional/sync/worker/sealing.ts';
import { sync } from '#optional/sync/worker/sync.ts';
import { unwrapError, unwrapValue } from '#tests/support/stores.ts';
import { createMemoryRemote } from '#tests/optional/sync/support/memory-remote.ts';
import {
  buildPastGrades,
  buildSyncKey,
  MORNING_MS,
  createSyncingDevice,
} from '#tests/optional/sync/support/syncing-device.ts';

/**
 * Sets up two devices that are in sync, after each has recorded one event. `putOther` stores `otherFile`, an encrypted
 * file from a third device.
 */
async function setUpSyncedDevices() {
  const remote = createMemoryRemote();
  const phone = await createSyncingDevice(remote);
  const laptop = await createSyncingDevice(remote);
  await phone.keepConcept('a-secret-concept');
  await laptop.keepConcept('quorum');
  for (const device of [phone, laptop, phone]) await unwrapValue(device.sync());
  const [phoneFile = '', laptopFile = ''] = remote.files.keys();
  const { key } = phone.dependencies;
  const otherFile = formatSyncFileName({ keyId: key.id, device: 'other', number: 1 });
  const putOther = async (text: string) => remote.put(otherFile, await seal(key, otherFile, text));
  remote.calls.length = 0;
  return { remote, phone, laptop, phoneFile, laptopFile, otherFile, putOther };
}

const toJsonLines = (events: readonly object[]): string => events.map((event) => `${JSON.stringify(event)}\n`).join('');

test('a sync with nothing new only lists the files', async () => {
  const { remote, phone } = await setUpSyncedDevices();
  expect(await unwrapValue(phone.sync())).toEqual({ received: 0, sent: 0, stored: 2, troubles: [] });
  expect(remote.calls).toEqual(['list']);
});

test('a new event costs one small write and one read, however long the log is', async () => {
  const { remote, phone, laptop, phoneFile } = await setUpSyncedDevices();
  await unwrapValue(phone.store.merge(buildPastGrades(3000)));
  for (const device of [phone, laptop]) await unwrapValue(device.sync());
  remote.calls.length = 0;
  await phone.keepConcept('lease');
  for (const device of [phone, laptop]) await unwrapValue(device.sync());
  const nextFile = phoneFile.replace('-1.bin', '-2.bin');
  expect(remote.calls).toEqual(['list', `write ${nextFile}`, 'list', `read ${nextFile}`]);
  expect(remote.files.get(nextFile)?.content.length).toBeLessThan(300);
  expect(await laptop.events()).toEqual(await phone.events());
});

test('a full log stops the sync with a specific problem that needs attention, and no file is marked as read', async () => {
  const { phone, laptop } = await setUpSyncedDevices();
  await phone.keepConcept('lease');
  await unwrapValue(phone.sync());
  const log = { ...laptop.dependencies.log, merge: async () => failed({ kind: 'too-many-events' } as const) };
  const problem = await unwrapError(sync({ ...laptop.dependencies, log }, { isThorough: false, nowMs: MORNING_MS }));
  expect(problem).toEqual({ kind: 'too-many-events' });
  expect(syncNeedsAttention({ failed: { problem, at: MORNING_MS } })).toBe(true);
  expect(await unwrapValue(laptop.sync())).toMatchObject({ received: 1 });
});

test('a file reveals nothing about its events, and cannot be decrypted under another name', async () => {
  const { remote, laptop, phoneFile, otherFile } = await setUpSyncedDevices();
  const content = remote.files.get(phoneFile)?.content ?? new Uint8Array();
  // The second marker is a gzip header, which would mean that the file was only compressed.
  for (const plaintextMarker of [Buffer.from('concept'), Buffer.of(0x1f, 0x8b, 8, 0)]) {
    expect(Buffer.from(content).includes(plaintextMarker)).toBe(false);
  }
  remote.put(otherFile, content);
  expect((await unwrapValue(laptop.sync())).troubles).toEqual([{ name: otherFile, trouble: 'damaged' }]);
});

test('a file with a damaged byte is reported by other devices, and uploaded again by the device that wrote it', async () => {
  const { remote, phone, laptop, phoneFile } = await setUpSyncedDevices();
  const log = await phone.events();
  // Bytes 0 to 3 are the "QSYN" marker, and byte 4 is the format version. The rest are samples from further on.
  for (const index of [0, 4, 5, 20, 50]) {
    const content = remote.files.get(phoneFile)?.content.slice() ?? new Uint8Array();
    content[index] = (content[index] ?? 0) ^ 1;
    remote.put(phoneFile, content);
    expect((await unwrapValue(laptop.sync())).troubles).toEqual([{ name: phoneFile, trouble: 'damaged' }]);
    for (const device of [phone, laptop]) expect((await unwrapValue(device.sync())).troubles).toEqual([]);
  }
  const newDevice = await createSyncingDevice(remote);
  await unwrapValue(newDevice.sync());
  for (const device of [phone, laptop, newDevice]) expect(await device.events()).toEqual(log);
});

test('a file that exceeds a limit or has a newer format is reported, and everything else is synced', async () => {
  const { remote, phone, laptop, otherFile, putOther } = await setUpSyncedDevices();
  const syncPhoneAndListProblems = async () => (await unwrapValue(phone.sync())).troubles.map(({ trouble }) => trouble);
  remote.put(otherFile, new Uint8Array(MAX_SYNC_DOWNLOAD_BYTES + 1));
  expect(await syncPhoneAndListProblems()).toEqual(['too-large']);
  expect(remote.calls).toEqual(['list']);
  await putOther('\n'.repeat(MAX_DECOMPRESSED_FILE_BYTES + 1));
  expect(await syncPhoneAndListProblems()).toEqual(['too-large']);
  // The byte after "QSYN" is the format version.
  remote.put(otherFile, new TextEncoder().encode('QSYN\u0002 and more'));
  await laptop.keepConcept('lease');
  await unwrapValue(laptop.sync());
  expect(await syncPhoneAndListProblems()).toEqual(['newer-format']);
  expect(await phone.events()).toHaveLength(3);
});

test('events from a newer version are kept and passed on, and a thorough sync re-reads a file with invalid lines', async () => {
  const { remote, phone, otherFile, putOther } = await setUpSyncedDevices();
  const [firstGrade, secondGrade] = buildPastGrades(2, 'other');
  const futureEvent = { ...firstGrade, kind: 'dreamRecorded', dream: { of: 'leases' } };
  await putOther(`${toJsonLines([futureEvent, { ...secondGrade, grade: 'superb' }])}not JSON\n`);
  expect(await unwrapValue(phone.sync())).toMatchObject({
    received: 1,
    troubles: [{ name: otherFile, trouble: 'partly' }],
  });
  remote.calls.length = 0;
  await unwrapValue(phone.sync());
  // `true` asks for a thorough sync.
  await unwrapValue(phone.sync(true));
  expect(remote.calls).toEqual(['list', 'list', `read ${otherFile}`]);
  remote.files.clear();
  await unwrapValue(phone.sync());
  const newDevice = await createSyncingDevice(remote);
  await unwrapValue(newDevice.sync());
  expect(await newDevice.events()).toContainEqual(futureEvent);
});

test('a file cannot change an event that is already in the log', async () => {
  const { phone, putOther } = await setUpSyncedDevices();
  const [restoredEvent, newEvent] = buildPastGrades(2) as [LogEvent, LogEvent];
  await unwrapValue(phone.store.merge([restoredEvent]));
  await putOther(toJsonLines([{ ...restoredEvent, grade: 'again' }, newEvent]));
  expect((await unwrapValue(phone.sync())).received).toBe(1);
  expect(await phone.events()).toEqual(expect.arrayContaining([restoredEvent, newEvent]));
});

test('a device with a different key writes nothing, and other programs’ files are ignored', async () => {
  const { remote, phone } = await setUpSyncedDevices();
  remote.put('README.md', new Uint8Array(3));
  const wrongKeyDevice = await createSyncingDevice(remote, { key: await importSyncKey(buildSyncKey(2)) });
  expect(await unwrapError(wrongKeyDevice.sync())).toEqual({ kind: 'wrong-key' });
  expect((await unwrapValue(phone.sync())).troubles).toEqual([]);
  expect(remote.calls).toEqual(['list', 'list']);
});

test('a log that the browser has emptied is refilled from the remote', async () => {
  const { phone, laptop } = await setUpSyncedDevices();
  await unwrapValue(phone.store.deleteEverything());
  await unwrapValue(phone.sync());
  expect(await phone.events()).toEqual(await laptop.events());
});

test('restored events count as uploaded as soon as the upload starts, even if its response is lost', async () => {
  const { remote, phone } = await setUpSyncedDevices();
  const { addedIds } = await unwrapValue(phone.store.merge(buildPastGrades(5)));
  const failUnreachable = async () => failed({ kind: 'unreachable' } as const);
  await unwrapError(
    sync({ ...phone.dependencies, remote: { ...remote, list: failUnreachable } }, { isThorough: false, nowMs: 0 }),
  );
  expect(await unwrapValue(phone.dependencies.knownFiles.hasAnyEvent(addedIds))).toBe(false);
  await unwrapError(
    sync({ ...phone.dependencies, remote: { ...remote, write: failUnreachable } }, { isThorough: false, nowMs: 0 }),
  );
  expect(await unwrapValue(phone.dependencies.knownFiles.hasAnyEvent(addedIds))).toBe(true);
});

test('a thorough sync notices events that were removed from the log outside sync', async () => {
  const { phone, laptop } = await setUpSyncedDevices();
  const { addedIds } = await unwrapValue(phone.store.merge(buildPastGrades(5)));
  await unwrapValue(phone.sync());
  await unwrapValue(phone.store.takeBack(addedIds));
  await phone.keepConcept('lease');
  expect(await unwrapValue(phone.sync(true))).toMatchObject({ received: 5, sent: 1 });
  await unwrapValue(laptop.sync());
  // The two events from the set-up, the five merged grades and the new event.
  expect(await laptop.events()).toHaveLength(8);
});

test.each([
  ['remembers it', false],
  ['has forgotten its files and reads them again', true],
])('a file that is full is never rewritten by a device that %s', async (_, hasForgotten) => {
  const { remote, phone, laptop, phoneFile } = await setUpSyncedDevices();
  await unwrapValue(phone.store.merge(buildPastGrades(1000)));
  await unwrapValue(phone.sync());
  const fullFile = remote.files.get(phoneFile);
  if (hasForgotten) await unwrapValue(phone.dependencies.knownFiles.clear());
  remote.calls.length = 0;
  for (const concept of ['lease', 'fencing']) {
    await phone.keepConcept(concept);
    await unwrapValue(phone.sync());
  }
  const nextFile = phoneFile.replace('-1.bin', '-2.bin');
  expect(remote.calls.filter((call) => call.startsWith('write'))).toEqual([`write ${nextFile}`, `write ${nextFile}`]);
  expect(remote.files.get(phoneFile)).toEqual(fullFile);
  await unwrapValue(laptop.sync());
  expect(await laptop.events()).toEqual(await phone.events());
});
