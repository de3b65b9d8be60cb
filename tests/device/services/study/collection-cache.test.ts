import { expect, test } from 'vitest';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { startCollectionCache, takeCachedCollection } from '#device/services/study/collection-cache.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { unwrapValue } from '#tests/support/stores.ts';

const markSectionRead = ({ progress, clock }: FakeServices) =>
  unwrapValue(progress.append([{ kind: 'sectionRead', section: 'two-harbours', module: '9.1' }], clock.now()));

/** Builds and caches a collection, as Today does. `beforeCaching` runs between those two steps. */
async function setUpCachedCollection(beforeCaching?: (services: FakeServices) => Promise<unknown>) {
  const services = fakeServices();
  const cacheCollection = startCollectionCache(services.progress);
  const collection = await unwrapValue(readCollection(services));
  await beforeCaching?.(services);
  cacheCollection(collection);
  return { services, collection };
}

test('the review gets the collection that Today cached, but only once', async () => {
  const { services, collection } = await setUpCachedCollection();
  expect(takeCachedCollection(services)).toBe(collection);
  expect(takeCachedCollection(services)).toBeUndefined();
});

test('a change to the log invalidates the cache, even if it happens while the collection is being built', async () => {
  expect(takeCachedCollection((await setUpCachedCollection(markSectionRead)).services)).toBeUndefined();
  const { services } = await setUpCachedCollection();
  await markSectionRead(services);
  expect(takeCachedCollection(services)).toBeUndefined();
});

test('a collection that was cached yesterday is not returned', async () => {
  const { services } = await setUpCachedCollection();
  const now = services.clock.now();
  const clock = { now: () => ({ ...now, at: now.at + DAY_MS }) };
  expect(takeCachedCollection({ ...services, clock })).toBeUndefined();
});
