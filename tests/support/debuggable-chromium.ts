import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { browserArguments } from './browser.ts';
import { ensureChromium } from './chromium.ts';

/** A Chromium instance that we launch ourselves, so that other tools can connect to DevTools and a test can kill it. */
export interface DebuggableChromium {
  /** The DevTools URL, which starts with `ws:`. */
  readonly devToolsUrl: string;
  /** Sends SIGKILL to all of the browser's processes, and waits until nothing is writing to the profile. */
  readonly kill: () => Promise<void>;
}

export async function startDebuggableChromium(profileFolder: string): Promise<DebuggableChromium> {
  const flags = ['--headless=new', '--remote-debugging-port=0', `--user-data-dir=${profileFolder}`, '--no-first-run'];
  // Start it in its own process group, so that killing the group ends all of the browser's processes and no others.
  const browser = spawn(await ensureChromium(), [...flags, ...browserArguments, 'about:blank'], {
    detached: true,
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  // Wait for 'close' instead of 'exit', because the browser's other processes may write to the profile until then.
  const closeEvent = once(browser, 'close');
  const kill = async () => {
    const isRunning = browser.exitCode === null && browser.signalCode === null;
    // Windows has no process groups.
    if (process.platform === 'win32') browser.kill();
    else if (isRunning && browser.pid !== undefined) process.kill(-browser.pid, 'SIGKILL');
    await closeEvent;
  };
  try {
    return { devToolsUrl: await readDevToolsUrl(browser), kill };
  } catch (error) {
    await kill();
    throw error;
  }
}

/** Chromium prints its DevTools URL to stderr. */
async function readDevToolsUrl({ stderr }: ChildProcess): Promise<string> {
  if (stderr === null) throw new Error('the browser has no error output');
  for await (const line of createInterface({ input: stderr })) {
    const [, url] = /DevTools listening on (ws:\S+)/.exec(line) ?? [];
    if (url !== undefined) {
      stderr.resume();
      return url;
    }
  }
  throw new Error('the browser ended before it listened');
}
