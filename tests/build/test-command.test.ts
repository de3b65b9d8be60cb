/** Runs the test command in a project whose steps have our names, but only print them, as its fake npm does. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { testSteps } from '#build/commands/test-steps.ts';

const resolvePath = (specifier: string): string => createRequire(import.meta.url).resolve(specifier);
const reporterPath = JSON.stringify(resolvePath('../support/failure-reporter.ts'));
const plantedFiles = {
  'vitest.config.js': `import { vitestFailureReporter } from ${reporterPath};
    export default { test: { globals: true, include: ['a.test.js'], reporters: [vitestFailureReporter] } };`,
  'a.test.js': `test('in Node', () => expect(['kept', 'found']).toEqual(['kept', 'wanted']));`,
  'playwright.config.js': `export default { testMatch: 'b.spec.cjs', reporter: [[${reporterPath}]] };`,
  'b.spec.cjs': `const { expect, test } = require(${JSON.stringify(resolvePath('@playwright/test'))});
    test('in a browser', () => expect('found').toBe('wanted'));`,
};

function runCommand(args: string, failingStep = '', failingCommand = 'exit 1') {
  const cwd = mkdtempSync(join(tmpdir(), 'quorum-test-command-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const path of ['build/commands', 'package.json']) cpSync(path, join(cwd, path), { recursive: true });
  for (const [name, text] of Object.entries(plantedFiles)) writeFileSync(join(cwd, name), text);
  writeFileSync(join(cwd, 'package-lock.json'), '{}');
  writeFileSync(join(cwd, 'npm'), '#!/bin/sh\necho npm "$1"\n', { mode: 0o755 });
  writeFileSync(join(cwd, 'npm.cmd'), '@echo npm %1\r\n');
  const steps = Object.fromEntries(Object.keys(testSteps).map((step) => [step, `echo ran ${step}`]));
  if (failingStep) steps[failingStep] += `&& ${failingCommand}`;
  writeFileSync(join(cwd, 'build/commands/test-steps.ts'), `export const testSteps = ${JSON.stringify(steps)};`);
  const env = { ...process.env, PATH: [cwd, resolve('node_modules/.bin'), process.env['PATH']].join(delimiter) };
  const command = ['build/commands/test.ts', ...args.split(' ')];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, { cwd, env, encoding: 'utf8' });
  return { status, stdout, stderr, steps: stdout.match(/(?<=^ran )\S+/gm) ?? [] };
}

test('a suite installs the packages, runs all its steps although one fails, and then fails', () => {
  const { status, stdout, steps } = runCommand('quick', 'quick:types');
  expect(stdout).toMatch(/npm ci.*^ran /ms);
  expect(steps).toEqual(expect.arrayContaining(['quick:format', 'quick:types', 'quick:learning-loop']));
  expect(steps.filter((step) => !step.startsWith('quick:'))).toEqual([]);
  expect(stdout.match(/^FAILED.*/gm)).toEqual([expect.stringContaining('quick:types')]);
  expect(status).toBe(1);
});

test.each([
  ['exit 1', /✘ quick:types\s+ran quick:types\n/],
  ['vitest run', /✘ a.test.js > in Node \(a.test.js:1\).*- +"wanted".*\+ +"found"/s],
  ['playwright test', /✘ b.spec.cjs > in a browser \(b.spec.cjs:2\).*"wanted".*"found"/s],
])('if a step fails in `%s`, the run ends by repeating the error', (command, error) => {
  expect(runCommand('quick', 'quick:types', command).stdout.split('\nran quick:learning-loop')[1]).toMatch(error);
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
