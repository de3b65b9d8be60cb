import { expect, test, vi } from 'vitest';
import { failed, ok } from '#base/result.ts';
import { createWriteQueue } from '#device/services/journal/write-queue.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { unwrapValue } from '#tests/support/stores.ts';

const lostError: StorageError = { kind: 'lost' };

/** Creates a write queue. `errors` collects each status that it reports, where `null` means no error. */
function openQueue(services: FakeServices = fakeServices()) {
  const errors: (StorageError | null)[] = [];
  const queue = createWriteQueue(services, (error) => errors.push(error));
  /** Queues a `conceptKept` event, and resolves to whether it was written. The concept ID just labels the write. */
  const writeConcept = (concept: string) => queue.write([{ kind: 'conceptKept', concept }]);
  return { services, queue, writeConcept, errors };
}
const readWrittenConcepts = async ({ progress }: FakeServices) =>
  (await unwrapValue(progress.events())).map((event) => 'concept' in event && event.concept);

test('writes happen in the order in which they were requested', async () => {
  const { services, writeConcept } = openQueue();
  expect(await Promise.all([writeConcept('one'), writeConcept('two'), writeConcept('three')])).toEqual([
    true,
    true,
    true,
  ]);
  expect(await readWrittenConcepts(services)).toEqual(['one', 'two', 'three']);
});

test('a failed write blocks all later ones, and each is written exactly once when storage recovers', async () => {
  const { services, queue, writeConcept, errors } = openQueue();
  services.breakStorage(lostError);
  expect(await writeConcept('one')).toBe(false);
  expect(await writeConcept('two')).toBe(false);
  expect(errors.at(-1)).toEqual(lostError);
  services.breakStorage(null);
  await Promise.all([queue.flush(), queue.flush(), queue.flush()]);
  expect([await readWrittenConcepts(services), errors.at(-1)]).toEqual([['one', 'two'], null]);
});

test('a write that is requested during another one comes after it', async () => {
  const { services, queue, writeConcept } = openQueue();
  await queue.write([{ kind: 'conceptKept', concept: 'outer' }], () => void writeConcept('inner'));
  await queue.flush();
  expect(await readWrittenConcepts(services)).toEqual(['outer', 'inner']);
});

test('an exception in an operation is rethrown, but doesn’t block the queue', async () => {
  const { services, queue, writeConcept } = openQueue();
  let isFixed = false;
  const buggyOperation = queue.add(() => (isFixed ? Promise.resolve(ok(null)) : Promise.reject(new Error('a bug'))));
  await expect(buggyOperation).rejects.toThrow('a bug');
  isFixed = true;
  await writeConcept('next');
  expect(await readWrittenConcepts(services)).toEqual(['next']);
});

test('a write whose code couldn’t be downloaded is reported, and retried when the page is restored', async () => {
  const { services, writeConcept, errors } = openQueue();
  const appendSpy = vi
    .spyOn(services.progress, 'append')
    .mockRejectedValue(new TypeError('Importing a module script failed.'));
  expect(await writeConcept('one')).toBe(false);
  expect(errors).toMatchObject([{ kind: 'unknown' }]);
  appendSpy.mockRestore();
  dispatchEvent(new Event('pageshow'));
  await expect.poll(() => errors.at(-1)).toBeNull();
  expect(await readWrittenConcepts(services)).toEqual(['one']);
});

test('the next screen writes what the previous screen couldn’t, even after a reload', async () => {
  const previousScreen = openQueue();
  previousScreen.services.breakStorage(lostError);
  await previousScreen.writeConcept('left behind');
  previousScreen.services.breakStorage(null);
  const nextScreen = openQueue(previousScreen.services.reloaded());
  await nextScreen.writeConcept('new');
  expect([await readWrittenConcepts(nextScreen.services), nextScreen.errors.at(-1)]).toEqual([
    ['left behind', 'new'],
    null,
  ]);
});

test('a write that’s requested just as the previous one finishes isn’t lost', async () => {
  const { services, queue, writeConcept, errors } = openQueue();
  const firstWrite = writeConcept('first');
  void firstWrite.then(() => writeConcept('second'));
  await firstWrite;
  await expect.poll(() => readWrittenConcepts(services)).toEqual(['first', 'second']);
  await queue.flush();
  expect(errors.at(-1)).toBeNull();
});

test('if earlier writes still fail, the next screen says so, but can read its data', async () => {
  const previousScreen = openQueue();
  previousScreen.services.breakStorage(lostError);
  await previousScreen.writeConcept('left behind');
  const nextScreen = openQueue(previousScreen.services.reloaded());
  await nextScreen.queue.leftoversWritten;
  let hasRead = false;
  await nextScreen.queue.add(async () => {
    hasRead = true;
    return ok(null);
  });
  expect([hasRead, nextScreen.errors.at(-1)]).toEqual([true, lostError]);
  await nextScreen.queue.add(async () => failed({ kind: 'quota' }));
  expect(nextScreen.errors.at(-1)).toEqual({ kind: 'quota' });
});
