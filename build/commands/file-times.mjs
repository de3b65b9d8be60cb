// How long each file of tests takes. The reporters in `tests/support/reporters` write a line for each test or file into
// the file that `FILE_TIMES` names, and the runner adds them up.
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { root } from './set-up.mjs';

/** @typedef {{ file: string, ms: number }} FileTime */

const SHOWN_FILES = 10;

/**
 * @param {string} path The whole path of a file of tests.
 * @param {number} ms
 */
export function noteFileTime(path, ms) {
  const file = relative(root, path).replaceAll('\\', '/');
  if (process.env.FILE_TIMES) appendFileSync(process.env.FILE_TIMES, `${JSON.stringify({ file, ms })}\n`);
}

/**
 * @param {string} timesFile
 * @returns {FileTime[]}
 */
export function readFileTimes(timesFile) {
  if (!existsSync(timesFile)) return [];
  const lines = readFileSync(timesFile, 'utf8').trimEnd().split('\n');
  return lines.map((line) => JSON.parse(line));
}

/**
 * The lines that list the files which have taken longest, or none if no test has run.
 * @param {readonly FileTime[]} times
 */
export function dearestFiles(times) {
  if (times.length === 0) return [];
  /** @type {Map<string, number>} */
  const totals = new Map();
  for (const { file, ms } of times) totals.set(file, (totals.get(file) ?? 0) + ms);
  const dearest = [...totals].toSorted(([, one], [, other]) => other - one).slice(0, SHOWN_FILES);
  const lines = dearest.map(([file, ms]) => `${(ms / 1000).toFixed(1).padStart(14)} s  ${file}`);
  return ['\nSlowest files:', ...lines];
}
