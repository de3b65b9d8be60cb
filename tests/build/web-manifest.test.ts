import { expect, test } from 'vitest';
import { buildWebManifest } from '#build/web-manifest.ts';

test('every address in the manifest carries the base path', () => {
  const manifest = buildWebManifest('/quorum/', '/nowhere', { subject: 'ferries' });
  const addresses = [
    manifest.id,
    manifest.start_url,
    manifest.share_target.action,
    manifest.scope,
    ...manifest.icons.map(({ src }) => src),
    ...manifest.shortcuts.map(({ url }) => url),
  ];
  expect(addresses.filter((address) => !/^\/quorum\/(?!\/)/.test(address))).toEqual([]);
});

test('if there are no screenshots of the app, the manifest lists none', () => {
  expect(buildWebManifest('/', '/nowhere', { subject: 'ferries' }).screenshots).toEqual([]);
});

test('the name and the description come from the course', () => {
  expect(buildWebManifest('/', '/nowhere', { subject: 'ferries' }).name).toBe('Quorum');
  expect(buildWebManifest('/', '/nowhere', { subject: 'ferries', appName: 'Harbour' })).toMatchObject({
    name: 'Harbour',
    short_name: 'Harbour',
    description: expect.stringContaining('course on ferries that') as string,
  });
});
