// Runs the steps of a test command. A failure does not end the run, so that you see all of them. Each step writes its
// output to a log, and the command prints one line for the step, with the details only if it has failed.
import { rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { print, withProgress } from './progress.mjs';
import { runLogged, testLogs } from './run-logged.mjs';
import { root } from './set-up.mjs';
import { countsOf, readResults, slowestFiles } from './test-results.mjs';

/** @typedef {'passed' | 'FAILED' | 'skipped'} Verdict */
/**
 * @typedef {object} TestStep
 * @property {string} name
 * @property {(files?: readonly string[]) => string[] | Verdict | Promise<string[] | Verdict>} command Installs what the
 *   step needs, and returns its program and arguments, or a verdict if there is nothing to run. Some steps can be
 *   limited to `files`.
 * @property {Record<string, string>} [env] Extra environment variables for the command.
 * @property {boolean} [isOnRequest] Whether the step runs only if it is named.
 * @property {readonly TestStep[]} [needs] These run first, side by side, and only once for all steps that need them.
 */
/** @typedef {readonly (readonly TestStep[])[]} Stage Its lanes run side by side, and the steps of a lane one after the other. */
/** @typedef {{ name: string, verdict: Verdict, results: readonly TestResult[] }} Outcome */
/** @typedef {import('./test-results.mjs').TestResult} TestResult */
/** @typedef {{ stream: import('./progress.mjs').Stream, logFolder: string }} Output */
/** @typedef {Output & { running: Map<string, string> }} Run `running` has each running step's name and results file. */

/** @type {Output} */
const terminal = { stream: process.stdout, logFolder: testLogs };

/**
 * Runs the stages one after the other, and returns the exit code, which is 1 if a step failed.
 * @param {readonly Stage[]} stages
 * @param {readonly string[]} wanted
 * @param {Output} output
 */
export async function runSteps(stages, wanted, output = terminal) {
  const refusal = refusalOf(stages, wanted);
  if (refusal !== undefined) {
    print(output.stream, refusal);
    return 1;
  }
  print(output.stream, `You can follow each step in its log, in ${relative(root, output.logFolder)}.\n`);
  const startedMs = performance.now();
  const run = { ...output, running: new Map() };
  const work = runStages(stages, chosenSteps(stages, wanted), run);
  const outcomes = await withProgress(output.stream, () => [...run.running].map(progressOf).join(', '), work);
  print(output.stream, summaryOf(outcomes, startedMs));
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
 * @param {readonly Stage[]} stages
 * @param {readonly TestStep[]} chosen
 * @param {Run} run
 */
async function runStages(stages, chosen, run) {
  /** @type {Map<TestStep, Promise<Outcome>>} */
  const started = new Map();
  const runOnce = (step) => {
    if (!started.has(step)) started.set(step, runAfterNeeds(step, runOnce, run));
    return started.get(step);
  };
  const runLane = async (lane) => {
    for (const step of lane) if (chosen.includes(step)) await runOnce(step);
  };
  for (const stage of stages) await Promise.all(stage.map(runLane));
  return Promise.all(started.values());
}

/**
 * @param {TestStep} step
 * @param {(step: TestStep) => Promise<Outcome>} runOnce
 * @param {Run} run
 * @returns {Promise<Outcome>}
 */
async function runAfterNeeds(step, runOnce, run) {
  const needed = await Promise.all((step.needs ?? []).map(runOnce));
  const failed = needed.find(({ verdict }) => verdict === 'FAILED');
  if (failed === undefined) return runStep(step, run);
  return runStep({ ...step, command: () => Promise.reject(new Error(`It needs "${failed.name}".`)) }, run);
}

/**
 * @param {TestStep} step
 * @param {Run} run
 * @returns {Promise<Outcome>}
 */
async function runStep(step, { stream, logFolder, running }) {
  const { name } = step;
  const startedMs = performance.now();
  const path = join(logFolder, name.replaceAll(/\W+/g, '-'));
  const [logFile, resultsFile] = [`${path}.log`, `${path}.results`];
  for (const file of [logFile, resultsFile]) rmSync(file, { force: true });
  running.set(name, resultsFile);
  const { verdict, log } = await runCommand(step, logFile, resultsFile).catch((error) => ({
    verdict: /** @type {Verdict} */ ('FAILED'),
    log: error.message,
  }));
  running.delete(name);
  const { results } = readResults(resultsFile);
  // A test skips itself if a program is missing, and a step that passes must not hide that.
  const { skipped } = countsOf(results);
  const note = skipped > 0 ? ` (skipped tests: ${skipped})` : '';
  print(stream, `${verdict.padEnd(7)} ${timeSince(startedMs).padStart(8)}  ${name}${note}`);
  if (verdict === 'FAILED' && log !== '') print(stream, `\n${withoutPassedTests(log)}\n`);
  return { name, verdict, results };
}

/**
 * @param {TestStep} step
 * @param {string} logFile
 * @param {string} resultsFile
 * @returns {Promise<{ verdict: Verdict, log: string }>}
 */
async function runCommand({ command, env }, logFile, resultsFile) {
  const words = await command();
  if (typeof words === 'string') return { verdict: words, log: '' };
  const { hasPassed, log } = await runLogged(words, logFile, { ...env, TEST_RESULTS: resultsFile });
  return { verdict: hasPassed ? 'passed' : 'FAILED', log };
}

function progressOf([name, resultsFile]) {
  const { plan, results } = readResults(resultsFile);
  if (plan === undefined) return name;
  const { failed } = countsOf(results);
  return `${name} (${results.length}/${plan.total} ${plan.unit}${failed > 0 ? `, ${failed} failed` : ''})`;
}

const withoutPassedTests = (log) => log.replaceAll(/^ *✓ .*\n/gm, '').trim();

/**
 * @param {readonly Outcome[]} outcomes
 * @param {number} startedMs
 */
function summaryOf(outcomes, startedMs) {
  const namesWith = (wanted) => outcomes.filter(({ verdict }) => verdict === wanted).map(({ name }) => name);
  const [passed, failed, skipped] = [namesWith('passed'), namesWith('FAILED'), namesWith('skipped')];
  const results = outcomes.flatMap((outcome) => outcome.results);
  const lines = [...slowestFiles(results), `\nThe steps took ${timeSince(startedMs)} in total.`];
  if (failed.length > 0) lines.push(`Failed: ${failed.join(', ')}`);
  lines.push(`Steps: ${inWords({ passed: passed.length, failed: failed.length, skipped: skipped.length })}`);
  if (results.length > 0) lines.push(`Tests: ${inWords(countsOf(results))}`);
  return lines.join('\n');
}

const inWords = ({ passed, failed, skipped }) =>
  `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;

const timeSince = (startedMs) => `${((performance.now() - startedMs) / 1000).toFixed(1)} s`;
