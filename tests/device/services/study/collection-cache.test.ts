import { expect, test } from 'vitest';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { beginCounting, takeCountedCollection } from '#device/services/study/collection-cache.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { valueOf } from '#tests/support/stores.ts';

const readSection = ({ progress, clock }: FakeServices) =>
  valueOf(progress.append([{ kind: 'sectionRead', section: 'two-harbours', module: '9.1' }], clock.now()));

async function counted(meanwhile?: (services: FakeServices) => Promise<unknown>) {
  const services = fakeServices();
  const keep = beginCounting(services.progress);
  const collection = await valueOf(readCollection(services));
  await meanwhile?.(services);
  keep(collection);
  return { services, collection };
}

test('the review gets the collection that Today has counted, but only once', async () => {
  const { services, collection } = await counted();
  expect(takeCountedCollection(services)).toBe(collection);
  expect(takeCountedCollection(services)).toBeUndefined();
});

test('a change of the log outdates the collection, even if it comes while the collection is being counted', async () => {
  expect(takeCountedCollection((await counted(readSection)).services)).toBeUndefined();
  const { services } = await counted();
  await readSection(services);
  expect(takeCountedCollection(services)).toBeUndefined();
});

test('the collection of yesterday is not handed out', async () => {
  const { services } = await counted();
  const now = services.clock.now();
  const clock = { now: () => ({ ...now, at: now.at + DAY_MS }) };
  expect(takeCountedCollection({ ...services, clock })).toBeUndefined();
});
