/** Checks what the deployed folder must and mustn't contain, apart from its pages. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findOptionalParts } from '#device/services/updates/optional-parts.ts';
import { measureSiteBytes } from '#tools/bench/site-bytes.ts';
import { sampleItems } from '#tests/study/assessment/sample-items.ts';
import { distFolder } from '#tests/support/built-site.ts';

const site = measureSiteBytes(distFolder);

interface Manifest {
  readonly id: string;
  readonly name: string;
  readonly start_url: string;
  readonly scope: string;
  readonly display: string;
  readonly icons: readonly {
    readonly src: string;
    readonly sizes: string;
    readonly type: string;
    readonly purpose: string;
  }[];
  readonly shortcuts: readonly { readonly url: string }[];
}

const manifest = JSON.parse(site.read('manifest.webmanifest')) as Manifest;

test('the manifest describes an installable app', () => {
  expect(manifest).toMatchObject({ id: '/', name: 'Quorum', start_url: '/', scope: '/', display: 'standalone' });
  const listIconSizes = (purpose: string) =>
    manifest.icons.filter((icon) => icon.purpose === purpose && icon.type === 'image/png').map((icon) => icon.sizes);
  expect(listIconSizes('any')).toEqual(['192x192', '512x512']);
  expect(listIconSizes('maskable')).toEqual(['192x192', '512x512']);
});

test('each icon has the size that the manifest declares', () => {
  const mismatchedIcons = manifest.icons.filter(({ src, sizes, type }) => {
    const bytes = readFileSync(join(distFolder, src));
    // A PNG stores its width at byte 16 and its height at byte 20.
    return type === 'image/png' && `${bytes.readUInt32BE(16)}x${bytes.readUInt32BE(20)}` !== sizes;
  });
  expect(mismatchedIcons).toEqual([]);
});

test('each shortcut leads to a page', () => {
  expect(manifest.shortcuts.filter(({ url }) => !site.files.includes(`${url.slice(1)}index.html`))).toEqual([]);
});

test('every chunk is reachable from the app, so the prerendering code isn’t deployed', () => {
  const reachableChunks = new Set<string>();
  const visit = (chunk: string): void => {
    if (reachableChunks.has(chunk)) return;
    reachableChunks.add(chunk);
    const { static: staticImports, dynamic: dynamicImports } = site.listChunkImports(chunk);
    // Workers aren't imported, but referenced by URL.
    const workers = site.chunks
      .map(({ file }) => file)
      .filter(
        (file) =>
          site.read(chunk).includes(`"${site.base}${file}"`) || site.read(chunk).includes(`\`${site.base}${file}\``),
      );
    [...staticImports, ...dynamicImports, ...workers].forEach(visit);
  };
  site.listStartupScripts('shell.html').forEach(({ file }) => visit(file));
  expect(site.chunks.map(({ file }) => file).filter((file) => !reachableChunks.has(file))).toEqual([]);
});

test('the service worker caches the shell, every chunk and all the content', () => {
  const cachedFiles = new Set([...site.precache, ...site.optional, ...site.onDemand].map(({ file }) => file));
  const assetAndContentFiles = site.files.filter((file) => /^(assets|content)\//.test(file));
  expect(
    ['shell.html', 'index.html', 'boot.js', 'repair.js', ...assetAndContentFiles].filter(
      (file) => !cachedFiles.has(file),
    ),
  ).toEqual([]);
});

test('a new service worker never takes over without being asked', () => {
  expect(site.read('sw.js').match(/skipWaiting\(\)/g)).toHaveLength(1);
  expect(site.read('sw.js')).toContain('SKIP_WAITING');
});

test('no deployed file contains the sample items, which only authors and tests need', () => {
  const sampleTexts = Object.values(sampleItems).flatMap(
    (item) => JSON.stringify(item).match(/(?<="text":")[^"]+/g) ?? [],
  );
  expect(sampleTexts).not.toEqual([]);
  const scripts = site.chunks.map(({ file }) => site.read(file)).join('\n');
  // Include the quotes, so that the sample "Step b" doesn't match "Step back".
  expect(sampleTexts.filter((text) => ['"', "'", '`'].some((quote) => scripts.includes(quote + text + quote)))).toEqual(
    [],
  );
});

test('the authors’ preview page isn’t deployed', () => {
  const textFiles = site.files.filter((file) => /\.(html|js|css|json)$/.test(file));
  expect(textFiles.filter((file) => /Answered wrong|All ids/.test(site.read(file)))).toEqual([]);
  expect(site.files.filter((file) => file.startsWith('dev/'))).toEqual([]);
});

test.each([
  ['the app', 'Quorum', 'Permission is hereby granted'],
  ['the pages', 'preact', 'Permission is hereby granted'],
  ['the sync worker', 'aws4fetch', 'Permission is hereby granted'],
  ['the package worker', 'pbf', 'Redistribution and use'],
  ['the WebAssembly', '@sqlite.org/sqlite-wasm', 'Apache License'],
  ['the service worker', 'workbox-core', 'Permission is hereby granted'],
  ['the fallbacks', 'core-js', 'Permission is hereby granted'],
  ['the font', '@fontsource/stix-two-math', 'SIL OPEN FONT LICENSE'],
])('the licences cover %s', (_, packageName, licenceExcerpt) => {
  const notices = site.read('licences.txt').split(/^={80}$/m);
  expect(notices.find((notice) => notice.trim().split(/\s/)[0] === packageName)).toContain(licenceExcerpt);
});

test('the sources page links to the licences, and the router leaves that link to the browser', () => {
  expect(site.read('you/sources/index.html')).toContain('<a href="/licences.txt" target="_blank"');
});

test('Settings can name the part that each optional file belongs to, and never takes a core file for one', () => {
  const namedFiles = site.files.filter((file) => findOptionalParts([file]) !== null);
  // A browser that needs the polyfills can't start without them.
  const optionalFiles = [...site.optional, ...site.onDemand].filter(({ file }) => file !== 'fallbacks.js');
  expect(new Set(namedFiles)).toEqual(new Set(optionalFiles.map(({ file }) => file)));
});
