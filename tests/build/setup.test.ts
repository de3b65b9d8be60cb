/** Runs the setup scripts in an empty project, with a faked Node version and a fake npm that only prints its command. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };

const require = createRequire(import.meta.url);

const { engines, scripts, bin, allowScripts } = manifest;
const SUPPORTED_VERSIONS_TEXT = engines.node.replace(/>=(\d+)\.0\.0/, 'Node $1 or newer');

function createProject(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-set-up-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const path of ['build/commands', 'build/hosting', 'package.json']) {
    cpSync(path, join(folder, path), { recursive: true });
  }
  writeFileSync(join(folder, 'package-lock.json'), '{}');
  writeFileSync(join(folder, 'npm'), '#!/bin/sh\necho npm "$1"\n', { mode: 0o755 });
  writeFileSync(join(folder, 'npm.cmd'), '@echo npm %1\r\n');
  return folder;
}

function runNode(cwd: string, version: string, args: readonly string[]) {
  const preload = join(cwd, 'version.cjs');
  writeFileSync(preload, `Object.defineProperty(process.versions, 'node', { value: '${version}' });`);
  const env = { ...process.env, PATH: cwd + delimiter + process.env['PATH'] };
  return spawnSync(process.execPath, ['-r', preload, ...args], { cwd, env, encoding: 'utf8' });
}

const doesInstall = (cwd: string, version: string): boolean =>
  runNode(cwd, version, ['-e', "require('./build/commands/set-up.ts').setUp()"]).stdout.includes('npm ci');

test.each([
  scripts.start,
  scripts.export,
  scripts.prepare,
  scripts.test,
  scripts['test:long'],
  scripts['test:release'],
  `node ${bin.quorum}`,
])('`%s` names the Node version that it needs, even if Node can’t run TypeScript', (command) => {
  expect(runNode(createProject(), '25.9.0', ['--no-strip-types', ...command.split(' ').slice(1)])).toMatchObject({
    status: 1,
    stdout: '',
    stderr: expect.stringContaining(`Quorum needs ${SUPPORTED_VERSIONS_TEXT}, but this is Node 25.9.0.`),
  });
});

test('the packages are only reinstalled if Node or the lock file has changed', () => {
  const folder = createProject();
  const versions = ['26.0.0', '26.0.0', '26.1.0', '27.0.0'];
  expect(versions.map((version) => doesInstall(folder, version))).toEqual([true, false, true, true]);
  writeFileSync(join(folder, 'package-lock.json'), '{ }');
  expect(doesInstall(folder, '27.0.0')).toBe(true);
});

test.each([
  ['ci', {}, false],
  ['ci', { npm_config_omit: 'optional' }, true],
  ['ci', { npm_config_dry_run: 'true' }, true],
  ['install', {}, true],
])('after npm %s with %j, the packages are reinstalled: %s', (command, npmConfig, isReinstalled) => {
  const cwd = createProject();
  mkdirSync(join(cwd, 'node_modules/vite'), { recursive: true });
  const env = {
    ...process.env,
    npm_command: command,
    npm_config_omit: '',
    npm_package_resolved: undefined,
    ...npmConfig,
  };
  expect(spawnSync(process.execPath, ['build/commands/prepare.ts'], { cwd, env }).status).toBe(0);
  expect(doesInstall(cwd, process.versions.node)).toBe(isReinstalled);
});

const { satisfies } = require('semver') as { satisfies: (version: string, range: string) => boolean };
const { '': lockedRoot, ...lockedPackages } = JSON.parse(readFileSync('package-lock.json', 'utf8')).packages as Record<
  string,
  { readonly engines?: { readonly node?: string }; readonly hasInstallScript?: true }
>;

test('`allowScripts` covers every install script, so that npm has nothing to warn about', () => {
  const names = Object.entries(lockedPackages).flatMap(([path, { hasInstallScript }]) =>
    hasInstallScript ? path.replace(/.*node_modules\//, '') : [],
  );
  expect(names.filter((name) => !(name in allowScripts))).toEqual([]);
});

test('every locked package accepts the Node versions in `engines`', () => {
  const ranges = [...new Set(Object.values(lockedPackages).map((locked) => locked.engines?.node ?? '*'))];
  // Every minor version from 16.0 to 35.39.
  const versions = Array.from({ length: 800 }, (_, i) => `${16 + Math.floor(i / 40)}.${i % 40}.0`);
  const acceptedVersions = versions.filter((version) => satisfies(version, engines.node));
  expect(ranges.filter((range) => acceptedVersions.some((version) => !satisfies(version, range)))).toEqual([]);
  expect(lockedRoot?.engines).toEqual(engines);
});

test.each(['README.md', 'CONTRIBUTING.md', 'docs/hosting.md'])('%s lists the supported Node versions', (name) => {
  expect(readFileSync(name, 'utf8').replaceAll(/\s+/g, ' ')).toContain(SUPPORTED_VERSIONS_TEXT);
});
