import { expect, test } from 'vitest';
import { buildWebManifest } from '#build/site/web-manifest.ts';

test('every URL in the manifest starts with the base path', () => {
  const manifest = buildWebManifest('/quorum/', '/nowhere', { subject: 'ferries' });
  const urls = [
    manifest.id,
    manifest.start_url,
    manifest.share_target.action,
    manifest.scope,
    ...manifest.icons.map(({ src }) => src),
    ...manifest.shortcuts.map(({ url }) => url),
  ];
  expect(urls.filter((url) => !/^\/quorum\/(?!\/)/.test(url))).toEqual([]);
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
