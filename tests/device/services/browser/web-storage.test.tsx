import 'fake-indexeddb/auto';
import { afterEach, expect, test } from 'vitest';
import { setStorageSuffix } from '#device/services/browser/storage-names.ts';
import { openStoredRecords } from '#device/services/browser/web-storage.ts';
import { deleteEverything } from '#view/screens/settings/deletion.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';

/** Deployments and courses on one host. Most of these suffixes are the start of another. */
const suffixes = ['', '@moon', '@moon-2', '/', '/@moon', '/course/', '/course/@moon', '/course/v1.2/', '/.next/'];

const listLearnerKeys = (suffix: string) => [
  `quorum.cram-rounds${suffix}`,
  `quorum.visit${suffix}.check 5.1`,
  `quorum.added-later${suffix}`,
  `quorum.added-later${suffix}.deck a/b@c`,
];
const listBrowserKeys = (suffix: string) => [`quorum.names${suffix}`, `quorum.seen-update-notes${suffix}`];
const allKeys = ['another-app', ...suffixes.flatMap(listLearnerKeys), ...suffixes.flatMap(listBrowserKeys)];

afterEach(() => {
  localStorage.clear();
  setStorageSuffix('');
});

test.each(suffixes)('deleting everything under %j removes even unknown keys, and nobody else’s', async (suffix) => {
  setStorageSuffix(suffix);
  const services = fakeServices();
  for (const key of allKeys) {
    localStorage.setItem(key, 'value');
    sessionStorage.setItem(key, 'value');
  }
  expect([...openStoredRecords('visits').readAll().keys()]).toEqual(['check 5.1']);
  expect((await deleteEverything(services)).isSuccess).toBe(true);
  for (const storage of [localStorage, sessionStorage]) {
    expect(allKeys.filter((key) => storage.getItem(key) === null)).toEqual(listLearnerKeys(suffix));
  }
});
