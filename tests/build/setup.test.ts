/** Runs the setup script in an empty project, with a faked Node version and a fake npm that only prints its command. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const SUPPORTED_VERSIONS_TEXT = 'Node 22.12 or newer, or Node 20 from 20.19 on';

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

test.each(['20.18.3', '21.7.3', '22.11.0'])('Node %s is rejected before anything is installed', (version) => {
  expect(runSetUp(createProject(), version)).toEqual({
    status: 1,
    stderr: expect.stringContaining(`Quorum needs ${SUPPORTED_VERSIONS_TEXT}, but this is Node ${version}.`),
    hasInstalled: false,
  });
});

test('the packages are only reinstalled if Node or the lock file has changed', () => {
  const folder = createProject();
  const doesInstall = (version: string): boolean => runSetUp(folder, version).hasInstalled;
  expect(['20.19.0', '20.19.0', '22.12.0', '24.0.0'].map(doesInstall)).toEqual([true, false, true, true]);
  writeFileSync(join(folder, 'package-lock.json'), '{ }');
  expect(doesInstall('24.0.0')).toBe(true);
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

test.each([0, 1])('the test commands log npm’s output, and only print it after a failure: exit code %i', (exitCode) => {
  const cwd = createProject();
  for (const folder of ['build/commands', 'tests/support']) cpSync(folder, join(cwd, folder), { recursive: true });
  writeFileSync(join(cwd, 'npm'), `#!/bin/sh\necho Fetching >&2\nexit ${exitCode}\n`);
  writeFileSync(join(cwd, 'npm.cmd'), `@echo Fetching\r\n@exit /b ${exitCode}\r\n`);
  const script = "import('./build/commands/install.mjs').then(({ setUpTests }) => setUpTests())";
  const env = { ...process.env, PATH: cwd + delimiter + process.env['PATH'] };
  const { status, stdout, stderr } = spawnSync(process.execPath, ['-e', script], { cwd, env, encoding: 'utf8' });
  expect(status).toBe(exitCode);
  expect((stdout + stderr).includes('Fetching')).toBe(exitCode !== 0);
  expect(readFileSync(join(cwd, '.cache/test-logs/install.log'), 'utf8')).toContain('Fetching');
});

test('the package declares the same Node versions as Vite and Rolldown', () => {
  const { packages } = JSON.parse(readFileSync('package-lock.json', 'utf8'));
  const { engines } = JSON.parse(readFileSync('package.json', 'utf8'));
  for (const name of ['', 'node_modules/vite', 'node_modules/rolldown']) {
    expect(packages[name].engines).toEqual(engines);
  }
  // If this range changes, update `build/commands/set-up.mjs` and the docs too.
  expect(engines.node).toBe('^20.19.0 || >=22.12.0');
});

test.each(['README.md', 'CONTRIBUTING.md', 'docs/hosting.md'])('%s lists the supported Node versions', (name) => {
  expect(readFileSync(name, 'utf8').replaceAll(/\s+/g, ' ')).toContain(SUPPORTED_VERSIONS_TEXT);
});
