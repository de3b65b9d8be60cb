import { spawn } from 'node:child_process';
import { closeSync, fstatSync, mkdirSync, openSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { launchOf, root } from './set-up.mjs';

export const testLogs = join(root, '.cache', 'test-logs');

/**
 * Runs a command, and appends its output to `logFile`. The returned `log` has only this command's output.
 * @param {readonly string[]} command
 * @param {string} logFile
 * @param {Record<string, string>} [env]
 */
export async function runLogged([program, ...args], logFile, env) {
  mkdirSync(dirname(logFile), { recursive: true });
  const file = openSync(logFile, 'a');
  const { size } = fstatSync(file);
  const child = spawn(...launchOf(program, args, { env: { ...process.env, ...env }, stdio: ['ignore', file, file] }));
  closeSync(file);
  const status = await new Promise((resolve, reject) => child.on('close', resolve).on('error', reject));
  return { hasPassed: status === 0, log: stripVTControlCharacters(readFileSync(logFile).toString('utf8', size)) };
}
