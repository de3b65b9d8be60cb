// Runs the steps of a test command. A failure does not end the run, so that you see all of them. Each step writes its
// output to a log, and the command prints one line for the step, with the details only if it has failed.
import { spawn } from 'node:child_process';
import { closeSync, mkdirSync, openSync, readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { dearestFiles, readFileTimes } from './file-times.mjs';
import { launchOf, root } from './set-up.mjs';

/** @typedef {'passed' | 'FAILED' | 'skipped'} Verdict */
/**
 * @typedef {object} TestStep
 * @property {string} name
 * @property {(files?: readonly string[]) => string[] | Verdict | Promise<string[] | Verdict>} command Installs what the
 *   step needs, and returns its program and arguments, or a verdict if there is nothing to run. Some steps can be
 *   limited to `files`.
 * @property {boolean} [isOnRequest] Whether the step runs only if it is named.
 * @property {readonly TestStep[]} [needs] These run first, side by side, and only once for all steps that need them.
 */
/** @typedef {readonly (readonly TestStep[])[]} Stage Its lanes run side by side, and the steps of a lane one after the other. */
/** @typedef {{ name: string, verdict: Verdict, times: readonly FileTime[] }} Outcome */
/** @typedef {import('./file-times.mjs').FileTime} FileTime */
/** @typedef {{ print: (text: string) => void, logFolder: string }} Output */

/** @type {Output} */
const terminal = { print: console.log, logFolder: join(root, '.cache', 'test-logs') };

/**
 * Runs the stages one after the other, and returns the exit code, which is 1 if a step failed.
 * @param {readonly Stage[]} stages
 * @param {readonly string[]} wanted
 * @param {Output} output
 */
export async function runSteps(stages, wanted, output = terminal) {
  const refusal = refusalOf(stages, wanted);
  if (refusal !== undefined) {
    output.print(refusal);
    return 1;
  }
  const chosen = chosenSteps(stages, wanted);
  mkdirSync(output.logFolder, { recursive: true });
  output.print(`You can follow each step in its log, in ${relative(root, output.logFolder)}.\n`);
  const startedMs = performance.now();
  /** @type {Map<TestStep, Promise<Outcome>>} */
  const started = new Map();
  const runOnce = (step) => {
    if (!started.has(step)) started.set(step, runAfterNeeds(step, runOnce, output));
    return started.get(step);
  };
  const runLane = async (lane) => {
    for (const step of lane) if (chosen.includes(step)) await runOnce(step);
  };
  for (const stage of stages) await Promise.all(stage.map(runLane));
  const outcomes = await Promise.all(started.values());
  output.print(summaryOf(outcomes, startedMs));
  return outcomes.some(({ verdict }) => verdict === 'FAILED') ? 1 : 0;
}

/**
 * What to say if one of the words names no step, because a run without it would seem to have passed it.
 * @param {readonly Stage[]} stages
 * @param {readonly string[]} wanted
 * @returns {string | undefined}
 */
export function refusalOf(stages, wanted) {
  const unknown = wanted.filter((word) => chosenSteps(stages, [word]).length === 0);
  if (unknown.length === 0) return undefined;
  const names = stages.flat(2).map(({ name }) => name);
  return `Unknown step ${unknown.join(' or ')}. Available steps:\n  ${names.join('\n  ')}`;
}

/**
 * The steps whose names contain one of the words in `wanted`, or all the usual steps if there is no word.
 * @param {readonly Stage[]} stages
 * @param {readonly string[]} wanted
 */
export function chosenSteps(stages, wanted) {
  const steps = stages.flat(2);
  if (wanted.length === 0) return steps.filter(({ isOnRequest }) => !isOnRequest);
  return steps.filter(({ name }) => wanted.some((word) => name.includes(word)));
}

/**
 * @param {TestStep} step
 * @param {(step: TestStep) => Promise<Outcome>} runOnce
 * @param {Output} output
 * @returns {Promise<Outcome>}
 */
async function runAfterNeeds(step, runOnce, output) {
  const needed = await Promise.all((step.needs ?? []).map(runOnce));
  const failed = needed.find(({ verdict }) => verdict === 'FAILED');
  if (failed === undefined) return runStep(step, output);
  return runStep({ ...step, command: () => Promise.reject(new Error(`It needs "${failed.name}".`)) }, output);
}

/**
 * @param {TestStep} step
 * @param {Output} output
 * @returns {Promise<Outcome>}
 */
async function runStep({ name, command }, { print, logFolder }) {
  const startedMs = performance.now();
  const [logFile, timesFile] = ['log', 'times'].map((end) => join(logFolder, `${name.replaceAll(/\W+/g, '-')}.${end}`));
  for (const file of [logFile, timesFile]) rmSync(file, { force: true });
  const { verdict, log } = await runCommand(command, logFile, timesFile).catch((error) => ({
    verdict: /** @type {Verdict} */ ('FAILED'),
    log: error.message,
  }));
  print(`${verdict.padEnd(7)} ${timeSince(startedMs).padStart(8)}  ${name}${skippedTestsIn(log)}`);
  if (verdict === 'FAILED') print(`\n${withoutPassedTests(log)}\n`);
  return { name, verdict, times: readFileTimes(timesFile) };
}

/**
 * @param {TestStep['command']} command
 * @param {string} logFile
 * @param {string} timesFile
 * @returns {Promise<{ verdict: Verdict, log: string }>}
 */
async function runCommand(command, logFile, timesFile) {
  const words = await command();
  if (typeof words === 'string') return { verdict: words, log: '' };
  const [program, ...args] = words;
  const file = openSync(logFile, 'a');
  const env = { ...process.env, FILE_TIMES: timesFile };
  const child = spawn(...launchOf(program, args, { env, stdio: ['ignore', file, file] }));
  closeSync(file);
  const status = await new Promise((resolve, reject) => child.on('close', resolve).on('error', reject));
  return { verdict: status === 0 ? 'passed' : 'FAILED', log: stripVTControlCharacters(readFileSync(logFile, 'utf8')) };
}

/** A test skips itself if a program is missing, and a step that passes must not hide that. */
function skippedTestsIn(log) {
  const inVitest = /^ +Tests .*?(?<count>\d+) skipped/m.exec(log);
  const inPlaywright = /^ +(?<count>\d+) skipped$/m.exec(log);
  const count = (inVitest ?? inPlaywright)?.groups?.count;
  return count === undefined ? '' : ` (skipped tests: ${count})`;
}

const withoutPassedTests = (log) => log.replaceAll(/^ *✓ .*\n/gm, '').trim();

/**
 * @param {readonly Outcome[]} outcomes
 * @param {number} startedMs
 */
function summaryOf(outcomes, startedMs) {
  const namesWith = (wanted) => outcomes.filter(({ verdict }) => verdict === wanted).map(({ name }) => name);
  const [passed, failed, skipped] = [namesWith('passed'), namesWith('FAILED'), namesWith('skipped')];
  const lines = [
    ...dearestFiles(outcomes.flatMap(({ times }) => times)),
    `\nThe steps took ${timeSince(startedMs)} in total.`,
  ];
  if (failed.length > 0) lines.push(`Failed: ${failed.join(', ')}`);
  const counts = [`${passed.length} passed`, `${failed.length} failed`];
  if (skipped.length > 0) counts.push(`${skipped.length} skipped`);
  return [...lines, counts.join(', ')].join('\n');
}

const timeSince = (startedMs) => `${((performance.now() - startedMs) / 1000).toFixed(1)} s`;
