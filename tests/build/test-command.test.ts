/** Runs the test command in a project that has our steps, with a fake npm that only prints its arguments. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

function runCommand(args: string, failingStep = 'none') {
  const cwd = mkdtempSync(join(tmpdir(), 'quorum-test-command-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const path of ['build/commands', 'package.json']) cpSync(path, join(cwd, path), { recursive: true });
  writeFileSync(join(cwd, 'package-lock.json'), '{}');
  writeFileSync(join(cwd, 'npm'), `#!/bin/sh\necho npm "$1" "$2"\n[ "$2" != ${failingStep} ]\n`, { mode: 0o755 });
  writeFileSync(join(cwd, 'npm.cmd'), `@echo npm %1 %2\r\n@if "%2"=="${failingStep}" exit /b 1\r\n`);
  const env = { ...process.env, PATH: cwd + delimiter + process.env['PATH'] };
  const command = ['build/commands/test.ts', ...args.split(' ')];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, { cwd, env, encoding: 'utf8' });
  return { status, stdout, stderr, steps: stdout.match(/(?<=^npm run )\S+/gm) ?? [] };
}

test('a suite installs the packages, runs all its steps although one fails, and then fails', () => {
  const { status, stdout, steps } = runCommand('quick', 'quick:types');
  expect(stdout).toMatch(/npm ci.*npm run/s);
  expect(steps).toEqual(expect.arrayContaining(['quick:format', 'quick:types', 'quick:learning-loop']));
  expect(steps.filter((step) => !step.startsWith('quick:'))).toEqual([]);
  expect(stdout.match(/^FAILED.*/gm)).toEqual([expect.stringContaining('quick:types')]);
  expect(status).toBe(1);
});

test.each([
  ['quick types lint', ['quick:types', 'quick:lint']],
  ['quick tooling', ['long:source-of-features-and-tooling']],
  ['quick source', ['quick:source-and-site', 'long:source-of-features-and-tooling']],
  ['quick changed source', ['changed:source']],
  ['release walks', ['release:walks', 'release:webkit-walks']],
  ['release proofs', ['release:proofs']],
])('"%s" runs %j', (args, steps) => {
  expect(runCommand(args)).toMatchObject({ status: 0, steps });
});

test('a word that names no step is refused before anything is installed', () => {
  const stderr = expect.stringContaining('Unknown step lnit');
  expect(runCommand('quick types lnit')).toMatchObject({ status: 1, stdout: '', stderr });
});
