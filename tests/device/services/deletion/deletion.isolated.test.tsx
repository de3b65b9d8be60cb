/** Tests that "Delete everything" deletes everything or nothing, with the real stores. */
import { IDBObjectStore } from 'fake-indexeddb';
import { openDB } from 'idb';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { openProgressStore } from '#app/services/open-progress.ts';
import { failed, ok } from '#base/result.ts';
import { isDeletionUnfinished, startDeletion } from '#device/services/browser/deletion-marker.ts';
import { createContentService } from '#device/services/content/content-service.ts';
import { finishInterruptedDeletion } from '#device/services/deletion/delete-all-data.ts';
import type { Services } from '#device/services/services.ts';
import { openImageStore } from '#device/storage/images/image-store.ts';
import { saveSharedLog } from '#device/storage/side-databases/shared-log.ts';
import { deleteEverything } from '#view/screens/settings/deletion.ts';
import { createShippedDatabase, shippedSchemas } from '#tests/device/storage/database/shipped-schemas.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { fakeDatabaseDependencies, openTestStore, resetIndexedDb, unwrapValue } from '#tests/support/stores.ts';

const sectionRead = { kind: 'sectionRead', section: 'intro', module: '1.1' } as const;
const event = { id: 'veteran-1-n', device: 'veteran', seq: 1, at: 5, offset: 0, tick: 5, ...sectionRead };
const webStorage = { 'quorum.sync-code': 'secret', 'quorum.journal.one': '{}', 'quorum.log': 'veteran' };
const everything = { events: 1, images: 1, snapshots: 1, keys: Object.keys(webStorage) };
const nothing = { events: 0, images: 0, snapshots: 0, keys: [] };
const course = createContentService(new Set(), async () => ({ id: 'moon', title: 'Moon', ids: ['intro'] }));

const fillWebStorage = (): void => Object.entries(webStorage).forEach(([key, text]) => localStorage.setItem(key, text));

/** Returns a device whose database is from an older version, and hasn't been opened yet. */
async function createDevice(progress = openTestStore({ name: 'quorum' })): Promise<Services> {
  const services = fakeServices(course);
  await createShippedDatabase(shippedSchemas.at(-1)!, 'quorum', [event]);
  const images = openImageStore('quorum-images');
  await unwrapValue(images.add([{ id: 'a'.repeat(32), type: 'image/png', bytes: new Uint8Array(3) }]));
  services.snapshots.add({ at: 5, reason: 'week', device: 'veteran', events: 1 }, 'copy');
  fillWebStorage();
  return { ...services, progress, images };
}

async function readData({ images, snapshots }: Services) {
  vi.restoreAllMocks();
  return {
    events: (await unwrapValue(openTestStore({ name: 'quorum' }).events())).length,
    images: (await unwrapValue(images.sizes())).size,
    snapshots: (await snapshots.list()).length,
    keys: Object.keys(webStorage).filter((key) => localStorage.getItem(key) !== null),
  };
}

function fillDisk(onlyStore?: string): void {
  const put = Reflect.get(IDBObjectStore.prototype, 'put');
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(function (this: IDBObjectStore, ...args) {
    if ((onlyStore ?? this.name) === this.name) throw new DOMException('', 'QuotaExceededError');
    return Reflect.apply(put, this, args);
  });
}

beforeEach(() => {
  resetIndexedDb();
  localStorage.clear();
});
afterEach(() => vi.restoreAllMocks());

test.each(['has finished', 'is stuck'])('a full disk doesn’t stop a deletion if the update %s', async (update) => {
  const device = await createDevice();
  if (update === 'has finished') await unwrapValue(device.progress.summary());
  fillDisk();
  expect(await deleteEverything(device)).toMatchObject({ isSuccess: true });
  expect(await readData(device)).toEqual(nothing);
});

test('nothing is deleted while another tab blocks the update, even after that tab has closed', async () => {
  const dependencies = fakeDatabaseDependencies();
  const device = await createDevice(openTestStore({ ...dependencies, name: 'quorum' }));
  const olderTab = await openDB('quorum', undefined, { blocking: dependencies.passTime });
  const outcome = await deleteEverything(device);
  expect(outcome).toMatchObject({ isSuccess: false, message: expect.stringContaining('Nothing was deleted') });
  olderTab.close();
  expect(await readData(device)).toEqual(everything);
});

test('nothing is deleted if the copy that’s kept for other courses can’t be rewritten', async () => {
  const device = await createDevice();
  await saveSharedLog('quorum-shared-log', { adoptedBy: 'moon', unclaimedIds: ['tea'], events: [event] });
  fillDisk('shared');
  expect(await deleteEverything(device)).toMatchObject({ isSuccess: false });
  expect(await readData(device)).toEqual(everything);
});

test.each([
  ['progress', 'deleteEverything', everything],
  ['device', 'forgetLog', nothing],
  ['images', 'removeAll', nothing],
  ['snapshots', 'removeAll', nothing],
] as const)('if the page is closed at %s.%s, the next one finds all or nothing', async (service, method, expected) => {
  const device = await createDevice();
  await new Promise<void>((resolve) => {
    const closePage = (): Promise<never> => new Promise(() => resolve());
    void deleteEverything({ ...device, [service]: { ...device[service], [method]: closePage } });
  });
  expect(localStorage.getItem('quorum.sync-code')).toBe('secret');
  await finishInterruptedDeletion(device);
  expect(await readData(device)).toEqual(expected);
  expect(localStorage.getItem('quorum.deletion')).not.toMatch(/^running/);
});

test('if a killed browser brings back web storage as it was before the deletion, the next page deletes it', async () => {
  const device = await createDevice();
  await deleteEverything(device);
  localStorage.clear();
  fillWebStorage();
  const reload = vi.spyOn(location, 'reload').mockImplementation(() => {});
  const nextPage = openProgressStore(() => {});
  await nextPage.summary().finally(nextPage.close);
  expect(reload).toHaveBeenCalledOnce();
  await finishInterruptedDeletion(device);
  expect(await readData(device)).toEqual(nothing);
});

test.each([
  ['calls it off if the log is still there', false],
  ['reloads to finish it if the log has gone', true],
])('a page that finds a deletion unfinished and the log blocked later %s', async (_, isLogGone) => {
  const device = await createDevice();
  startDeletion();
  await finishInterruptedDeletion({
    ...device,
    progress: { ...device.progress, summary: async () => failed({ kind: 'blocked' }) },
  });
  if (isLogGone) indexedDB.deleteDatabase('quorum');
  const reload = vi.spyOn(location, 'reload').mockImplementation(() => {});
  const page = openProgressStore(() => {});
  await page.summary().finally(page.close);
  expect([reload.mock.calls.length > 0, isDeletionUnfinished()]).toEqual([isLogGone, isLogGone]);
});

test('a tab whose update was waiting while the database was deleted starts a new log', async () => {
  await createDevice();
  const beforeUpgrade = async () => void indexedDB.deleteDatabase('quorum');
  expect(await openTestStore({ name: 'quorum', beforeUpgrade }).events()).toEqual(ok([]));
});
