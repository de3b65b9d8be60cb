import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { buildPrecacheList } from '#build/site/precache-list.ts';

function writeSite(scriptBytes = 1): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-precache-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'assets'));
  for (const file of ['index.html', 'boot.js', 'robots.txt']) writeFileSync(join(folder, file), file);
  writeFileSync(join(folder, 'assets/app-1.js'), Buffer.alloc(scriptBytes));
  return folder;
}

test('pages get a revision, hashed files an integrity check, and other files both', () => {
  const integrity = expect.stringMatching(/^sha256-.{44}$/);
  expect(buildPrecacheList(writeSite(), ['index.html', 'boot.js', /^assets\/.+\.js$/])).toEqual([
    { url: 'index.html', revision: expect.any(String) },
    { url: 'boot.js', revision: expect.any(String), integrity },
    { url: 'assets/app-1.js', revision: null, integrity },
  ]);
});

test.each(['shell.html', /^content\//])('the build fails if %s matches nothing', (pattern) => {
  expect(() => buildPrecacheList(writeSite(), ['boot.js', pattern])).toThrow(`needs ${pattern}`);
});

test('the build fails on a file over 2 MiB', () => {
  expect(() => buildPrecacheList(writeSite(2 ** 21 + 1), [/^assets\//])).toThrow('assets/app-1.js has 2097153 bytes');
});
