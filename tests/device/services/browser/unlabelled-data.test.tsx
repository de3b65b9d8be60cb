/** Tests which course gets the data that was stored before each course had its own. */
import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ContentUnavailable, createContentService } from '#device/services/content/content-service.ts';
import { chooseStorageNames } from '#device/services/browser/choose-storage-names.ts';
import { setStorageSuffix, storageName } from '#device/services/browser/storage-names.ts';
import { openImageStore } from '#device/storage/images/image-store.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { readSharedLog } from '#device/storage/side-databases/shared-log.ts';
import { deleteEverything } from '#view/screens/settings/deletion.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { openTestStore, unwrapValue } from '#tests/support/stores.ts';

const IMAGE_ID = 'a'.repeat(32);
const now = { at: Date.UTC(2026, 2, 2, 8), offset: 0 };

beforeEach(() => {
  localStorage.clear();
  vi.stubGlobal('indexedDB', new IDBFactory());
});
afterEach(() => {
  vi.unstubAllGlobals();
  setStorageSuffix('');
});

/** Stores an image, a setting and a read section for each of these courses, without recording any course. */
async function storeUnlabelledData(...courses: string[]) {
  const sectionEvents = courses.map((id) => ({ kind: 'sectionRead', section: `${id}-intro`, module: '1.1' }) as const);
  const store = openTestStore({ name: 'quorum' });
  await unwrapValue(store.append([{ kind: 'settingChanged', name: 'theme', value: 'dark' }, ...sectionEvents], now));
  await unwrapValue(
    openImageStore('quorum-images').add([{ id: IMAGE_ID, type: 'image/png', bytes: new Uint8Array(3) }]),
  );
  return { events: await unwrapValue(store.events()), imageIds: [IMAGE_ID] };
}

/** A course whose only section is `<id>-intro`, and whose only question is `<id>-question`. */
const createCourse = (id: string, isOffline = false) =>
  createContentService(new Set(), async (file) => {
    if (isOffline) throw new ContentUnavailable(file);
    return { id, title: id, ids: [`${id}-intro`, `${id}-question`] };
  });

/** Starts the app for a course, and returns what it finds on the device. */
async function openCourse(id: string, isOffline = false) {
  await chooseStorageNames('/', id, createCourse(id, isOffline));
  const events = await unwrapValue(openTestStore({ name: storageName('database') }).events());
  const imageSizes = await unwrapValue(openImageStore(storageName('imageDatabase')).sizes());
  return { events, imageIds: [...imageSizes.keys()] };
}

const noData = { events: [], imageIds: [] };

test.each([
  ['moon', 'tea'],
  ['tea', 'moon'],
])('one course’s data goes to that course alone, when %s is opened before %s', async (...order) => {
  const data = await storeUnlabelledData('moon');
  for (const id of [...order, ...order]) expect(await openCourse(id)).toEqual(id === 'moon' ? data : noData);
});

test('data that could be any course’s goes to the first course to open it', async () => {
  const data = await storeUnlabelledData();
  expect(await openCourse('tea')).toEqual(data);
  expect(await openCourse('moon')).toEqual(noData);
});

test('each course in a shared log keeps it, even if another course’s own log is emptied first', async () => {
  const data = await storeUnlabelledData('moon', 'tea', 'ferries');
  for (const id of ['tea', 'moon']) {
    expect(await openCourse(id)).toEqual(data);
    await unwrapValue(openTestStore({ name: storageName('database') }).deleteEverything());
    await unwrapValue(openImageStore(storageName('imageDatabase')).remove([IMAGE_ID]));
  }
  expect(await openCourse('chess')).toEqual(noData);
  expect(await openCourse('ferries')).toEqual(data);
  expect(await openCourse('moon')).toEqual(noData);
  expect((await readSharedLog('quorum-shared-log'))?.events).toEqual([]);
});

async function deleteEverythingIn(id: string): Promise<void> {
  await openCourse(id);
  const progress = openTestStore({ name: storageName('database') });
  const images = openImageStore(storageName('imageDatabase'));
  expect((await deleteEverything({ ...fakeServices(createCourse(id)), progress, images })).isSuccess).toBe(true);
}

const buildCourseEvents = (id: string): readonly EventBody[] => [
  { kind: 'sectionRead', section: `${id}-intro`, module: '1.1' },
  { kind: 'promptAnswered', prompt: `${id}-intro#step:one`, choice: 'a', isRight: true },
  { kind: 'textsWritten', of: 'note', version: id, edits: [{ key: `${id}-intro#one`, texts: { text: 'A note' } }] },
  { kind: 'checkStarted', attempt: id, module: '1.1', items: [`${id}-question`] },
  { kind: 'checkFinished', attempt: id, module: '1.1', right: 9, of: 10, passed: true },
];

test.each([[['tea']], [['moon', 'tea']]])(
  'deleting everything in %j leaves only the other courses’ events in the copy that waits for them',
  async (deletedCourses) => {
    await storeUnlabelledData();
    const ownCard = { key: 'private', texts: { prompt: 'My password?', answer: 'Secret' } };
    const bodies: readonly EventBody[] = [
      { kind: 'textsWritten', of: 'ownCard', version: 'one', edits: [ownCard] },
      { kind: 'cardSuspended', card: 'own.private.front' },
      ...[...deletedCourses, 'ferries'].flatMap(buildCourseEvents),
    ];
    await unwrapValue(openTestStore({ name: 'quorum' }).append(bodies, now));
    for (const id of deletedCourses) await deleteEverythingIn(id);
    expect(await openCourse('ferries')).toMatchObject({ events: buildCourseEvents('ferries'), imageIds: [] });
  },
);

test('deleting everything in a course that never shared the log leaves the copy whole', async () => {
  const data = await storeUnlabelledData('moon', 'tea');
  await openCourse('moon');
  await deleteEverythingIn('chess');
  expect(await openCourse('tea')).toEqual(data);
});

test('each course finds its own data again if localStorage is lost', async () => {
  const data = await storeUnlabelledData('moon', 'tea');
  await openCourse('moon');
  await openCourse('tea');
  await unwrapValue(openTestStore({ name: storageName('database') }).deleteEverything());
  localStorage.clear();
  expect((await openCourse('tea')).events).toEqual([]);
  expect(await openCourse('moon')).toEqual(data);
});

test('a course that can’t check the data still shows it, and doesn’t adopt it for good', async () => {
  const data = await storeUnlabelledData('moon');
  expect(await openCourse('tea', true)).toEqual(data);
  expect(await openCourse('tea')).toEqual(noData);
  expect(await openCourse('moon')).toEqual(data);
});
