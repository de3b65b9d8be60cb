// `npm test`, `npm run test:long` and `npm run test:release`. This file imports no package, because it runs before
// they're installed.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { root, setUp } from './set-up.ts';
import { testSteps } from './test-steps.ts';

interface Failure {
  readonly title: string;
  readonly error: string;
}

const SUITES = ['quick', 'long', 'release'];
const CHANGED_STEPS = ['quick:format', 'quick:types', 'quick:lint', 'quick:content', 'long:unused', 'changed:source'];
/** A CI service may only show the end of a log, so the failures share this many lines. */
const MAX_FAILURE_LINES = 48;
/** `tests/support/failure-reporter.ts` writes one `Failure` per line to this file. */
const failuresFile = join(root, 'node_modules/.cache', `failures-${process.pid}.jsonl`);

const [suite = 'quick', ...words] = process.argv.slice(2);
const steps = chooseSteps();
setUp();

// A failure doesn't end the run, so that you see all of them.
const results = [];
for (const step of steps) results.push(await runStep(step));
printFailures(results.flatMap(({ failures }) => failures));
console.log();
for (const { step, failures, seconds } of results) {
  console.log(`${failures.length === 0 ? 'passed' : 'FAILED'} ${seconds.toFixed(1).padStart(7)} s  ${step}`);
}
const failedCount = results.filter(({ failures }) => failures.length > 0).length;
console.log(`Steps: ${results.length - failedCount} passed, ${failedCount} failed`);
process.exitCode = failedCount === 0 ? 0 : 1;

/**
 * Words choose the steps whose names contain them, from this suite and the slower ones. A word that chooses nothing
 * ends the process, because a run without it would seem to have passed it.
 */
function chooseSteps(): readonly string[] {
  if (words.length === 0) return listSteps(suite);
  const available = words.includes('changed') ? CHANGED_STEPS : SUITES.slice(SUITES.indexOf(suite)).flatMap(listSteps);
  const filters = words.filter((word) => word !== 'changed');
  const unknown = filters.filter((word) => !available.some((step) => step.includes(word)));
  if (unknown.length > 0) {
    console.error(`Unknown step ${unknown.join(' or ')}. Available steps:\n  ${available.join('\n  ')}`);
    process.exit(1);
  }
  return available.filter((step) => filters.length === 0 || filters.some((word) => step.includes(word)));
}

function listSteps(suiteName: string): readonly string[] {
  return Object.keys(testSteps).filter((name) => name.startsWith(`${suiteName}:`));
}

/** A step that fails without a failed test, such as the type check, is described by the end of its output. */
async function runStep(step: string): Promise<{ step: string; failures: readonly Failure[]; seconds: number }> {
  const startedMs = performance.now();
  writeFileSync(failuresFile, '');
  const env = { ...process.env, FAILURES_FILE: failuresFile, ...(process.stdout.isTTY && { FORCE_COLOR: '1' }) };
  const command = testSteps[step] ?? '';
  console.log(`\n> ${step}: ${command}`);
  // npm has put the packages' programs on the PATH.
  const child = spawn(command, { cwd: root, env, shell: true, stdio: ['inherit', 'pipe', 'pipe'] });
  let output = '';
  for (const name of ['stdout', 'stderr'] as const) {
    child[name]
      ?.setEncoding('utf8')
      .on('data', (text) => (output += text))
      .pipe(process[name]);
  }
  const [status] = await once(child, 'close');
  const failedTests: Failure[] = splitLines(readFileSync(failuresFile, 'utf8')).map((line) => JSON.parse(line));
  rmSync(failuresFile);
  const failures =
    failedTests.length > 0 ? failedTests : [{ title: step, error: splitLines(output).slice(-12).join('\n') }];
  return { step, failures: status === 0 ? [] : failures, seconds: (performance.now() - startedMs) / 1000 };
}

function printFailures(failures: readonly Failure[]): void {
  const linesPerError = Math.max(1, Math.floor(MAX_FAILURE_LINES / failures.length) - 1);
  for (const { title, error } of failures) {
    console.log(`✘ ${title}`);
    for (const line of splitLines(error).slice(0, linesPerError)) console.log(`    ${line.slice(0, 300)}`);
  }
}

function splitLines(text: string): readonly string[] {
  return stripVTControlCharacters(text).match(/\S.*/g) ?? [];
}
