/** Somebody who pastes a list into a terminal. PostgreSQL refuses to run as root, so root hands this to `nobody`. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chownSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export const unprivilegedUser: { readonly uid?: number; readonly gid?: number } =
  process.getuid?.() === 0 ? { uid: 65534, gid: 65534 } : {};

export function createTempFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'field-'));
  if (unprivilegedUser.uid !== undefined) chownSync(folder, unprivilegedUser.uid, unprivilegedUser.uid);
  return folder;
}

/** Interactive shells, because those treat `!` and `#` in other ways than a script does. */
export const interactiveShellArgs = { bash: ['--norc', '--noediting', '-i'], zsh: ['-f', '-i', '+Z'] } as const;

export interface Terminal {
  readonly shell: keyof typeof interactiveShellArgs;
  readonly folder: string;
  readonly environment: Readonly<Record<string, string>>;
}

/** What the reader's shell prints last, if it is still there with its own job, its folder and its settings. */
export const TERMINAL_INTACT_MESSAGE = 'The terminal is as it was.';

/** Returns everything that the terminal showed. */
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
  const state = '"$PWD $PATH $ETCDCTL_ENDPOINTS $PGHOST $PGPORT"';
  const before = ['exec 2>&1', 'sleep 200 > /dev/null 2>&1 &', 'job=$!', `state=${state}`];
  const after = [`kill $job && [ "$state" = ${state} ] && echo "${TERMINAL_INTACT_MESSAGE}"`, 'exit', ''];
  child.stdin.end([...before, ...lines, ...after].join('\n'));
  let shown = '';
  child.stdout.on('data', (chunk: Buffer) => (shown += chunk.toString()));
  child.stderr.resume();
  await once(child, 'close');
  return shown;
}
