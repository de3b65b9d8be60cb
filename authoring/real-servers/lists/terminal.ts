/**
 * Simulates a learner pasting a command list into a terminal. PostgreSQL refuses to run as root, so if we're root, the
 * shell runs as the user `nobody`.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chownSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export const unprivilegedUser: { readonly uid?: number; readonly gid?: number } =
  process.getuid?.() === 0 ? { uid: 65534, gid: 65534 } : {};

/** Creates a temporary folder that `unprivilegedUser` can write to. */
export function createTempFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'field-'));
  if (unprivilegedUser.uid !== undefined) chownSync(folder, unprivilegedUser.uid, unprivilegedUser.uid);
  return folder;
}

/** The shells are interactive, because an interactive shell treats `!` and `#` differently from a script. */
export const interactiveShellArgs = { bash: ['--norc', '--noediting', '-i'], zsh: ['-f', '-i', '+Z'] } as const;

export interface Terminal {
  readonly shell: keyof typeof interactiveShellArgs;
  readonly folder: string;
  readonly environment: Readonly<Record<string, string>>;
}

/** The shell prints this after the list, if its background job, working directory and variables are still intact. */
export const TERMINAL_INTACT_MESSAGE = 'The terminal is as it was.';

/** Pastes the lines into a new interactive shell, and returns everything that the shell printed. */
export async function pasteIntoTerminal(
  lines: readonly string[],
  { shell, folder, environment }: Terminal,
): Promise<string> {
  const child = spawn(shell, interactiveShellArgs[shell], {
    ...unprivilegedUser,
    cwd: folder,
    env: { ...environment, PS1: '', PS2: '', HISTFILE: '/dev/null' },
    detached: true,
    timeout: 180_000,
    killSignal: 'SIGKILL',
  });
  const stateExpression = '"$PWD $PATH $ETCDCTL_ENDPOINTS $PGHOST $PGPORT"';
  const setupLines = ['exec 2>&1', 'sleep 200 > /dev/null 2>&1 &', 'job=$!', `state=${stateExpression}`];
  const checkLines = [
    `kill $job && [ "$state" = ${stateExpression} ] && echo "${TERMINAL_INTACT_MESSAGE}"`,
    'exit',
    '',
  ];
  child.stdin.end([...setupLines, ...lines, ...checkLines].join('\n'));
  let output = '';
  child.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()));
  child.stderr.resume();
  await once(child, 'close');
  return output;
}
