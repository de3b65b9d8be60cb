import { expect, test } from 'vitest';
import { failed } from '#base/result.ts';
import { testConnection } from '#optional/sync/worker/test-connection.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { createMemoryRemote } from '#tests/optional/sync/support/memory-remote.ts';
import { createSyncingDevice } from '#tests/optional/sync/support/syncing-device.ts';

const ferries = { id: 'ferries', title: 'Ferries' };
const moon = { id: 'moon', title: 'The Moon' };

/** Returns a remote that a device of the ferries course has synced this concept to. */
async function createFerriesRemote(concept: string, hasMarker: boolean) {
  const remote = createMemoryRemote();
  const phone = await createSyncingDevice(remote, { course: { ...ferries, contentIds: ['harbour'] } });
  await phone.keepConcept(concept);
  await unwrapValue(phone.sync());
  for (const name of remote.files.keys()) if (!hasMarker && name.endsWith('.course')) remote.files.delete(name);
  return remote;
}

test.each([
  ['names its course', 'tide', true, ferries],
  ['only has another course’s content', 'harbour', false, null],
])('a remote that %s can’t be joined by another course', async (_, concept, hasMarker, otherCourse) => {
  const remote = await createFerriesRemote(concept, hasMarker);
  const filesBefore = new Map(remote.files);
  const laptop = await createSyncingDevice(remote, { course: { ...moon, contentIds: ['tide'] } });
  expect(await testConnection(laptop.dependencies)).toEqual(
    failed({ kind: 'other-course', otherCourse, course: moon }),
  );
  expect(remote.files).toEqual(filesBefore);
});

test('a device that already has another course’s sync code neither receives nor sends anything', async () => {
  const remote = await createFerriesRemote('harbour', true);
  const filesBefore = new Map(remote.files);
  const laptop = await createSyncingDevice(remote, { course: { ...moon, contentIds: ['tide'] } });
  await laptop.keepConcept('tide');
  expect(await laptop.sync()).toEqual(failed({ kind: 'other-course', otherCourse: ferries, course: moon }));
  expect(await laptop.events()).toHaveLength(1);
  expect(remote.files).toEqual(filesBefore);
});

test.each([true, false])('a retitled course can join its own remote (with a marker: %s)', async (hasMarker) => {
  const remote = await createFerriesRemote('harbour', hasMarker);
  const laptop = await createSyncingDevice(remote, { course: { ...ferries, title: 'Boats', contentIds: ['harbour'] } });
  await unwrapValue(testConnection(laptop.dependencies));
  await unwrapValue(laptop.sync());
  expect(await laptop.events()).toHaveLength(1);
  expect([...remote.files.keys()].filter((name) => name.endsWith('.course'))).toHaveLength(1);
});
