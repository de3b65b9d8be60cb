import { expect, test } from 'vitest';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { startCollectionCache, takeCachedCollection } from '#device/services/study/collection-cache.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { unwrapValue } from '#tests/support/stores.ts';

const readSection = ({ progress, clock }: FakeServices) =>
  unwrapValue(progress.append([{ kind: 'sectionRead', section: 'two-harbours', module: '9.1' }], clock.now()));

async function counted(meanwhile?: (services: FakeServices) => Promise<unknown>) {
  const services = fakeServices();
  const keep = startCollectionCache(services.progress);
  const collection = await unwrapValue(readCollection(services));
  await meanwhile?.(services);
  keep(collection);
  return { services, collection };
}

test('the review gets the collection that Today has counted, but only once', async () => {
  const { services, collection } = await counted();
  expect(takeCachedCollection(services)).toBe(collection);
  expect(takeCachedCollection(services)).toBeUndefined();
});

test('a change of the log outdates the collection, even if it comes while the collection is being counted', async () => {
  expect(takeCachedCollection((await counted(readSection)).services)).toBeUndefined();
  const { services } = await counted();
  await readSection(services);
  expect(takeCachedCollection(services)).toBeUndefined();
});

test('the collection of yesterday is not handed out', async () => {
  const { services } = await counted();
  const now = services.clock.now();
  const clock = { now: () => ({ ...now, at: now.at + DAY_MS }) };
  expect(takeCachedCollection({ ...services, clock })).toBeUndefined();
});
