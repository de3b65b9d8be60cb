import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { ensureServedSite } from '#build/commands/served-site.ts';

const inputFiles = [
  'src/main.tsx',
  'public/boot.js',
  'build/site/prerender.ts',
  'authoring/course.ts',
  'content/ours/track.json',
  'index.html',
  'LICENSE',
  'vite.config.ts',
  'tsconfig.json',
  'package.json',
  'package-lock.json',
];
let root = '';
let buildCount = 0;

/** Creates the file, or changes it if it already exists. */
function modifyFile(file: string): void {
  mkdirSync(dirname(file), { recursive: true });
  appendFileSync(file, 'more');
}

/** Returns a warning that includes the build count, so a test can tell whether the site was rebuilt. */
function fakeBuild(folder: string): string {
  rmSync(folder, { recursive: true, force: true });
  for (const file of ['index.html', 'assets/app.js']) modifyFile(join(folder, file));
  return `warning ${++buildCount}`;
}

const start = (env = {}, base = '/') => ensureServedSite({ root, base, env }, fakeBuild);

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'quorum-served-'));
  buildCount = 0;
  for (const file of [...inputFiles, 'examples/moon/track.json']) modifyFile(join(root, file));
  return () => rmSync(root, { recursive: true });
});

test('an unchanged site is served again, along with the warnings from its build', () => {
  const firstSite = start();
  for (const file of ['README.md', 'tests/new.test.ts', 'content/ours/.DS_Store']) modifyFile(join(root, file));
  expect(start()).toEqual({ folder: firstSite.folder, warnings: 'warning 1' });
});

test.each([...inputFiles, 'src/added.ts'])('a change to %s rebuilds the site once', (file) => {
  start();
  modifyFile(join(root, file));
  expect([start().warnings, start().warnings]).toEqual(['warning 2', 'warning 2']);
});

test.each([
  [{ COURSE: 'examples/moon' }, '/'],
  [{ BUILD_ID: 'by-hand' }, '/'],
  [{ NODE_ENV: 'development' }, '/'],
  [{}, '/quorum/'],
])('starting with %j under %s rebuilds the site', (env, base) => {
  start();
  expect(start(env, base).warnings).toBe('warning 2');
});

test('a change to a course outside the content folder rebuilds the site', () => {
  start({ COURSE: 'examples/moon' });
  modifyFile(join(root, 'examples/moon/track.json'));
  expect(start({ COURSE: 'examples/moon' }).warnings).toBe('warning 2');
});

test.each<[string, (folder: string) => void]>([
  ['is missing', (folder) => rmSync(folder, { recursive: true })],
  ['has lost a file', (folder) => rmSync(join(folder, 'assets/app.js'))],
  ['has a truncated file', (folder) => writeFileSync(join(folder, 'index.html'), '')],
  ['has a half-written stamp', (folder) => writeFileSync(`${folder}.json`, '{"inputs":')],
])('a site that %s is rebuilt', (_description, damage) => {
  damage(start().folder);
  expect(start().warnings).toBe('warning 2');
});

test('a build that stopped halfway is repeated, even if the change that caused it is reverted', () => {
  start();
  const stopHalfway = (folder: string): never => {
    rmSync(join(folder, 'index.html'));
    throw new Error('interrupted');
  };
  expect(() => ensureServedSite({ root, base: '/', env: { BUILD_ID: 'other' } }, stopHalfway)).toThrow('interrupted');
  expect(start().warnings).toBe('warning 2');
});
