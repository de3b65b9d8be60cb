/** Runs the setup script in an empty project, with a faked Node version and a fake npm that only prints its command. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { isSupportedNode } from '#build/commands/set-up.mjs';

const require = createRequire(import.meta.url);

const SUPPORTED_VERSIONS_TEXT = 'Node 26 or newer';

function createProject(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-set-up-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  cpSync('build/commands/set-up.mjs', join(folder, 'build/commands/set-up.mjs'));
  writeFileSync(join(folder, 'package-lock.json'), '{}');
  writeFileSync(join(folder, 'npm'), '#!/bin/sh\necho npm "$1"\n', { mode: 0o755 });
  writeFileSync(join(folder, 'npm.cmd'), '@echo npm %1\r\n');
  return folder;
}

function runSetUp(cwd: string, version: string) {
  const script = `Object.defineProperty(process.versions, 'node', { value: '${version}' });
    import('./build/commands/set-up.mjs').then(({ setUp }) => setUp());`;
  const env = { ...process.env, PATH: cwd + delimiter + process.env['PATH'] };
  const { status, stdout, stderr } = spawnSync(process.execPath, ['-e', script], { cwd, env, encoding: 'utf8' });
  return { status, stderr, hasInstalled: stdout.includes('npm ci') };
}

test.each(['20.19.0', '24.11.0', '25.9.0'])('Node %s is rejected before anything is installed', (version) => {
  expect(runSetUp(createProject(), version)).toEqual({
    status: 1,
    stderr: expect.stringContaining(`Quorum needs ${SUPPORTED_VERSIONS_TEXT}, but this is Node ${version}.`),
    hasInstalled: false,
  });
});

test('the packages are only reinstalled if Node or the lock file has changed', () => {
  const folder = createProject();
  const doesInstall = (version: string): boolean => runSetUp(folder, version).hasInstalled;
  expect(['26.0.0', '26.0.0', '26.1.0', '27.0.0'].map(doesInstall)).toEqual([true, false, true, true]);
  writeFileSync(join(folder, 'package-lock.json'), '{ }');
  expect(doesInstall('27.0.0')).toBe(true);
});

test.each([
  ['ci', {}, false],
  ['ci', { npm_config_omit: 'optional' }, true],
  ['ci', { npm_config_dry_run: 'true' }, true],
  ['install', {}, true],
])('after npm %s with %j, the packages are reinstalled: %s', (command, npmConfig, isReinstalled) => {
  const cwd = createProject();
  for (const folder of ['build/commands', 'build/hosting']) cpSync(folder, join(cwd, folder), { recursive: true });
  mkdirSync(join(cwd, 'node_modules/vite'), { recursive: true });
  const env = {
    ...process.env,
    npm_command: command,
    npm_config_omit: '',
    npm_package_resolved: undefined,
    ...npmConfig,
  };
  expect(spawnSync(process.execPath, ['build/commands/prepare.mjs'], { cwd, env }).status).toBe(0);
  expect(runSetUp(cwd, process.versions.node).hasInstalled).toBe(isReinstalled);
});

const { satisfies } = require('semver') as { satisfies: (version: string, range: string) => boolean };
const readJson = (file: string) => JSON.parse(readFileSync(file, 'utf8'));
const { '': lockedRoot, ...lockedPackages } = readJson('package-lock.json').packages as Record<
  string,
  { readonly engines?: { readonly node?: string }; readonly hasInstallScript?: true }
>;
const { engines, allowScripts = {} } = readJson('package.json');

test('`allowScripts` covers every install script, so that npm has nothing to warn about', () => {
  const names = Object.entries(lockedPackages).flatMap(([path, { hasInstallScript }]) =>
    hasInstallScript ? path.replace(/.*node_modules\//, '') : [],
  );
  expect(names.filter((name) => !(name in allowScripts))).toEqual([]);
});

test('`engines` and the commands accept the same Node versions, and so does every locked package', () => {
  const ranges = [...new Set(Object.values(lockedPackages).map((locked) => locked.engines?.node ?? '*'))];
  // Every minor version from 16.0 to 35.39.
  const versions = Array.from({ length: 800 }, (_, i) => `${16 + Math.floor(i / 40)}.${i % 40}.0`);
  const acceptedVersions = versions.filter((version) => satisfies(version, engines.node));
  expect(ranges.filter((range) => acceptedVersions.some((version) => !satisfies(version, range)))).toEqual([]);
  expect(versions.filter(isSupportedNode)).toEqual(acceptedVersions);
  expect(lockedRoot?.engines).toEqual(engines);
});

test('the description of the Node versions says the same as `engines`', () => {
  expect(SUPPORTED_VERSIONS_TEXT.replace(/Node (\d+) or newer/, '>=$1.0.0')).toBe(engines.node);
});

test.each(['README.md', 'CONTRIBUTING.md', 'docs/hosting.md'])('%s lists the supported Node versions', (name) => {
  expect(readFileSync(name, 'utf8').replaceAll(/\s+/g, ' ')).toContain(SUPPORTED_VERSIONS_TEXT);
});
