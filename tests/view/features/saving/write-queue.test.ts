// @vitest-environment happy-dom
import { expect, test, vi } from 'vitest';
import { failed, ok } from '#base/result.ts';
import { createWriteQueue } from '#view/features/saving/write-queue.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { unwrapValue } from '#tests/support/stores.ts';

const lost: StorageError = { kind: 'lost' };

function openQueue(services: FakeServices = fakeServices()) {
  const errors: (StorageError | null)[] = [];
  const queue = createWriteQueue(services, (error) => errors.push(error));
  const keep = (concept: string) => queue.write([{ kind: 'conceptKept', concept }]);
  return { services, queue, keep, errors };
}
const written = async ({ progress }: FakeServices) =>
  (await unwrapValue(progress.events())).map((event) => 'concept' in event && event.concept);

test('writes happen in the order in which they were requested', async () => {
  const { services, keep } = openQueue();
  expect(await Promise.all([keep('one'), keep('two'), keep('three')])).toEqual([true, true, true]);
  expect(await written(services)).toEqual(['one', 'two', 'three']);
});

test('a failed write holds up all later ones, and all of them are written once when it works again', async () => {
  const { services, queue, keep, errors } = openQueue();
  services.breakStorage(lost);
  expect(await keep('one')).toBe(false);
  expect(await keep('two')).toBe(false);
  expect(errors.at(-1)).toEqual(lost);
  services.breakStorage(null);
  await Promise.all([queue.flush(), queue.flush(), queue.flush()]);
  expect([await written(services), errors.at(-1)]).toEqual([['one', 'two'], null]);
});

test('a write that is requested during another one comes after it', async () => {
  const { services, queue, keep } = openQueue();
  await queue.write([{ kind: 'conceptKept', concept: 'outer' }], () => void keep('inner'));
  await queue.flush();
  expect(await written(services)).toEqual(['outer', 'inner']);
});

test('an error in a request is thrown, but does not block the queue', async () => {
  const { services, queue, keep } = openQueue();
  let isMended = false;
  const buggy = queue.add(() => (isMended ? Promise.resolve(ok(null)) : Promise.reject(new Error('a bug'))));
  await expect(buggy).rejects.toThrow('a bug');
  isMended = true;
  await keep('next');
  expect(await written(services)).toEqual(['next']);
});

test('a write whose code could not be downloaded is reported, and tried again when the page comes back', async () => {
  const { services, keep, errors } = openQueue();
  const append = vi
    .spyOn(services.progress, 'append')
    .mockRejectedValue(new TypeError('Importing a module script failed.'));
  expect(await keep('one')).toBe(false);
  expect(errors).toMatchObject([{ kind: 'unknown' }]);
  append.mockRestore();
  dispatchEvent(new Event('pageshow'));
  await expect.poll(() => errors.at(-1)).toBeNull();
  expect(await written(services)).toEqual(['one']);
});

test('the next screen writes what an earlier one could not, even after a reload', async () => {
  const left = openQueue();
  left.services.breakStorage(lost);
  await left.keep('left behind');
  left.services.breakStorage(null);
  const next = openQueue(left.services.reloaded());
  await next.keep('new');
  expect([await written(next.services), next.errors.at(-1)]).toEqual([['left behind', 'new'], null]);
});

test('a write that is requested just as the last one ends is not forgotten', async () => {
  const { services, queue, keep, errors } = openQueue();
  const first = keep('first');
  void first.then(() => keep('second'));
  await first;
  await expect.poll(() => written(services)).toEqual(['first', 'second']);
  await queue.flush();
  expect(errors.at(-1)).toBeNull();
});

test('if earlier writes still fail, the next screen says so, but can read its data', async () => {
  const left = openQueue();
  left.services.breakStorage(lost);
  await left.keep('left behind');
  const next = openQueue(left.services.reloaded());
  await next.queue.leftoversWritten;
  let isRead = false;
  await next.queue.add(async () => {
    isRead = true;
    return ok(null);
  });
  expect([isRead, next.errors.at(-1)]).toEqual([true, lost]);
  await next.queue.add(async () => failed({ kind: 'quota' }));
  expect(next.errors.at(-1)).toEqual({ kind: 'quota' });
});
