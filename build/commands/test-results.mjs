// How many tests have run, and how long they took. The reporters in `tests/support/reporters` append lines to the file
// that `TEST_RESULTS` names, and the runner adds them up.
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { root } from './set-up.mjs';

/** @typedef {{ passed: number, failed: number, skipped: number }} Counts */
/** @typedef {Counts & { file: string, ms: number }} TestResult For a file in Vitest, and for one test in Playwright. */
/** @typedef {{ total: number, unit: 'files' | 'tests' }} Plan How many results to expect. */

const SHOWN_FILES = 10;

/** @param {Plan} plan */
export const notePlan = (plan) => append({ plan });

/** @param {TestResult} result */
export const noteResult = (result) =>
  append({ result: { ...result, file: relative(root, result.file).replaceAll('\\', '/') } });

/**
 * @param {string} resultsFile
 * @returns {{ plan: Plan | undefined, results: TestResult[] }}
 */
export function readResults(resultsFile) {
  // A running step may be halfway through its last line.
  const lines = existsSync(resultsFile) ? readFileSync(resultsFile, 'utf8').split('\n').slice(0, -1) : [];
  const entries = lines.map((line) => JSON.parse(line));
  return { plan: entries[0]?.plan, results: entries.flatMap(({ result }) => result ?? []) };
}

/**
 * @param {readonly TestResult[]} results
 * @returns {Counts}
 */
export function countsOf(results) {
  const sum = (key) => results.reduce((total, result) => total + result[key], 0);
  return { passed: sum('passed'), failed: sum('failed'), skipped: sum('skipped') };
}

/**
 * The lines that list the files which have taken longest, or none if no test has run.
 * @param {readonly TestResult[]} results
 */
export function slowestFiles(results) {
  if (results.length === 0) return [];
  /** @type {Map<string, number>} */
  const totals = new Map();
  for (const { file, ms } of results) totals.set(file, (totals.get(file) ?? 0) + ms);
  const slowest = [...totals].toSorted(([, one], [, other]) => other - one).slice(0, SHOWN_FILES);
  const lines = slowest.map(([file, ms]) => `${(ms / 1000).toFixed(1).padStart(14)} s  ${file}`);
  return ['\nSlowest files:', ...lines];
}

function append(entry) {
  if (process.env.TEST_RESULTS) appendFileSync(process.env.TEST_RESULTS, `${JSON.stringify(entry)}\n`);
}
