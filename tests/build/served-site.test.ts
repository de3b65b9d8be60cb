import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { ensureServedSite } from '#build/commands/served-site.mjs';

const inputs = [
  'src/main.tsx',
  'public/boot.js',
  'build/prerender.ts',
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
let builds = 0;

function write(file: string): void {
  mkdirSync(dirname(file), { recursive: true });
  appendFileSync(file, 'more');
}

function build(folder: string): string {
  rmSync(folder, { recursive: true, force: true });
  for (const file of ['index.html', 'assets/app.js']) write(join(folder, file));
  return `warning ${++builds}`;
}

const start = (env = {}, base = '/') => ensureServedSite({ root, base, env }, build);

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'quorum-served-'));
  builds = 0;
  for (const file of [...inputs, 'examples/moon/track.json']) write(join(root, file));
  return () => rmSync(root, { recursive: true });
});

test('an unchanged site is served again, with the warnings of its build', () => {
  const first = start();
  for (const file of ['README.md', 'tests/new.test.ts', 'content/ours/.DS_Store']) write(join(root, file));
  expect(start()).toEqual({ folder: first.folder, warnings: 'warning 1' });
});

test.each([...inputs, 'src/added.ts'])('a change to %s rebuilds the site once', (file) => {
  start();
  write(join(root, file));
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
  write(join(root, 'examples/moon/track.json'));
  expect(start({ COURSE: 'examples/moon' }).warnings).toBe('warning 2');
});

test.each<[string, (folder: string) => void]>([
  ['is missing', (folder) => rmSync(folder, { recursive: true })],
  ['has lost a file', (folder) => rmSync(join(folder, 'assets/app.js'))],
  ['has a truncated file', (folder) => writeFileSync(join(folder, 'index.html'), '')],
  ['has a half-written stamp', (folder) => writeFileSync(`${folder}.json`, '{"inputs":')],
])('a site that %s is rebuilt', (_what, damage) => {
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
