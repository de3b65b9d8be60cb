/**
 * Starts an isolated desktop on a virtual display, with the message buses that a screen reader uses to observe other
 * programs.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

export interface Desktop {
  readonly home: string;
  /** The environment variables that make a program run on this desktop. */
  readonly env: Readonly<Record<string, string>>;
  readonly start: (program: string, ...args: readonly string[]) => ChildProcess;
  /** Stops the programs that were started on this desktop, and no others. */
  readonly close: () => Promise<void>;
}

export async function startDesktop(): Promise<Desktop> {
  const home = mkdtempSync(join(tmpdir(), 'quorum-desktop-'));
  // Inherit nothing but PATH, so that no program finds the user's own display, buses or settings.
  const env: Record<string, string> = {
    PATH: process.env['PATH'] ?? '',
    HOME: home,
    XDG_RUNTIME_DIR: home,
    LANG: 'C.UTF-8',
    GSETTINGS_BACKEND: 'memory',
    ACCESSIBILITY_ENABLED: '1',
  };
  const children: ChildProcess[] = [];
  const start = (program: string, ...args: readonly string[]) => {
    const child = spawn(program, args, { env, stdio: ['ignore', 'pipe', 'ignore'] });
    children.push(child);
    return child;
  };
  const close = async () => {
    // Any services that the session bus started exit together with the bus.
    for (const child of children.toReversed()) await stopProcess(child);
    rmSync(home, { recursive: true, force: true, maxRetries: 5 });
  };
  try {
    env['DISPLAY'] = `:${await readFirstLine(start('Xvfb', '-displayfd', '1', '-nolisten', 'tcp', '-noreset'))}`;
    env['DBUS_SESSION_BUS_ADDRESS'] = await readFirstLine(
      start('dbus-daemon', '--session', '--nofork', '--print-address', `--address=unix:dir=${home}`),
    );
    // Without a window manager, no window is active, and Orca only reads the active window.
    start('openbox');
  } catch (error) {
    await close();
    throw error;
  }
  return { home, env, start, close };
}

async function stopProcess(child: ChildProcess): Promise<void> {
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  const exitPromise = once(child, 'exit');
  // Python only handles a signal when Orca has something to do, so Orca may never notice a SIGTERM.
  child.kill(child.spawnfile === 'orca' ? 'SIGKILL' : 'SIGTERM');
  await exitPromise;
}

async function readFirstLine({ stdout, spawnfile }: ChildProcess): Promise<string> {
  if (stdout) for await (const line of createInterface({ input: stdout })) return line;
  throw new Error(`${spawnfile} ended before it was ready`);
}
