/** What else the deployed folder must contain, and what it must not contain. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { measureSiteBytes } from '#build/site-bytes.ts';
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

test('the manifest describes an app that can be installed', () => {
  expect(manifest).toMatchObject({ id: '/', name: 'Quorum', start_url: '/', scope: '/', display: 'standalone' });
  const sizes = (purpose: string) =>
    manifest.icons.filter((icon) => icon.purpose === purpose && icon.type === 'image/png').map((icon) => icon.sizes);
  expect(sizes('any')).toEqual(['192x192', '512x512']);
  expect(sizes('maskable')).toEqual(['192x192', '512x512']);
});

test('each icon is as large as the manifest says', () => {
  const wrong = manifest.icons.filter(({ src, sizes, type }) => {
    const bytes = readFileSync(join(distFolder, src));
    return type === 'image/png' && `${bytes.readUInt32BE(16)}x${bytes.readUInt32BE(20)}` !== sizes;
  });
  expect(wrong).toEqual([]);
});

test('each shortcut leads to a page', () => {
  expect(manifest.shortcuts.filter(({ url }) => !site.files.includes(`${url.slice(1)}index.html`))).toEqual([]);
});

test('the app can load every chunk, so the code that prerenders pages is not deployed', () => {
  const reached = new Set<string>();
  const visit = (chunk: string): void => {
    if (reached.has(chunk)) return;
    reached.add(chunk);
    const { static: needed, dynamic } = site.importsOf(chunk);
    // The code refers to a worker by its address.
    const workers = site.chunks
      .map(({ file }) => file)
      .filter(
        (file) =>
          site.read(chunk).includes(`"${site.base}${file}"`) || site.read(chunk).includes(`\`${site.base}${file}\``),
      );
    [...needed, ...dynamic, ...workers].forEach(visit);
  };
  site.listStartupScripts('shell.html').forEach(({ file }) => visit(file));
  expect(site.chunks.map(({ file }) => file).filter((file) => !reached.has(file))).toEqual([]);
});

test('the service worker stores the shell, every chunk and all content', () => {
  const kept = new Set([...site.precache, ...site.optional, ...site.onDemand].map(({ file }) => file));
  const needed = site.files.filter((file) => /^(assets|content)\//.test(file));
  expect(['shell.html', 'index.html', 'boot.js', 'repair.js', ...needed].filter((file) => !kept.has(file))).toEqual([]);
});

test('a new service worker never takes over without being asked', () => {
  expect(site.read('sw.js').match(/skipWaiting\(\)/g)).toHaveLength(1);
  expect(site.read('sw.js')).toContain('SKIP_WAITING');
});

test('no deployed file contains the sample items, which only authors and tests need', () => {
  const texts = Object.values(sampleItems).flatMap((item) => JSON.stringify(item).match(/(?<="text":")[^"]+/g) ?? []);
  expect(texts).not.toEqual([]);
  const scripts = site.chunks.map(({ file }) => site.read(file)).join('\n');
  // With quotation marks, so that the sample "Step b" is not found in "Step back".
  expect(texts.filter((text) => ['"', "'", '`'].some((quote) => scripts.includes(quote + text + quote)))).toEqual([]);
});

test('the page on which authors look at a single question is not deployed', () => {
  const texts = site.files.filter((file) => /\.(html|js|css|json)$/.test(file));
  expect(texts.filter((file) => /Answered wrong|All ids/.test(site.read(file)))).toEqual([]);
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
])('the licences cover %s', (_, name, words) => {
  const notices = site.read('licences.txt').split(/^={80}$/m);
  expect(notices.find((notice) => notice.trim().split(/\s/)[0] === name)).toContain(words);
});

test('the sources page links to the licences, and the router leaves that link to the browser', () => {
  expect(site.read('you/sources/index.html')).toContain('<a href="/licences.txt" target="_blank"');
});
