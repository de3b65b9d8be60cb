import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { expect } from '@playwright/test';
import { type EngineBrowser, type BrowserFolders, phoneViewport } from '../engine-browser.ts';
import { startWebDriverSession } from './web-driver.ts';

/** Starts WebKitGTK, which has the same engine as the browsers on iPhones, on a virtual screen. */
export async function startWebKit({ profile, downloads }: BrowserFolders): Promise<EngineBrowser> {
  const screen = spawn('Xvfb', ['-displayfd', '3', '-nolisten', 'tcp'], {
    stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
  });
  const display = await firstLine(screen.stdio[3] as Readable);
  const port = await freePort();
  const driver = spawn('WebKitWebDriver', [`--port=${port}`], {
    stdio: ['ignore', 'ignore', 'pipe'],
    env: { ...process.env, DISPLAY: `:${display}` },
  });
  driver.stderr.resume();
  const endAll = async () => {
    // The processes of the browser share the stderr of the driver, so it closes only when the last of them has ended.
    await end(driver, 'close');
    await end(screen, 'exit');
  };
  try {
    const address = `http://127.0.0.1:${port}`;
    await expect(() => fetch(`${address}/status`)).toPass();
    const session = await startWebDriverSession(address, {
      'webkitgtk:browserOptions': {
        binary: join(import.meta.dirname, 'browser.py'),
        args: [profile, downloads, String(phoneViewport.width), String(phoneViewport.height)],
      },
    });
    return {
      open: session.navigate,
      back: session.back,
      evaluate: session.evaluate,
      tap: session.click,
      chooseFile: session.sendKeys,
      screenshot: session.screenshot,
      close: async () => {
        await session.end();
        await endAll();
      },
    };
  } catch (error) {
    await endAll();
    throw error;
  }
}

async function end(child: ChildProcess, event: 'exit' | 'close'): Promise<void> {
  const ended = once(child, event);
  child.kill();
  await ended;
}

async function firstLine(output: Readable): Promise<string> {
  for await (const line of createInterface({ input: output })) return line;
  throw new Error('Xvfb ended before it had a screen');
}

/** The driver needs to be given a free port. */
async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  server.close();
  await once(server, 'close');
  if (address === null || typeof address === 'string') throw new Error('the server has no port');
  return address.port;
}
