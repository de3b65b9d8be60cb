import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { expect } from '@playwright/test';
import { type EngineBrowser, type BrowserFolders, phoneViewport } from '../engine-browser.ts';
import { startWebDriverSession } from './web-driver.ts';

/** Starts WebKitGTK, which has the same engine as the browsers on iPhones, on a virtual display. */
export async function startWebKit({ profile, downloads }: BrowserFolders): Promise<EngineBrowser> {
  const xvfb = spawn('Xvfb', ['-displayfd', '3', '-nolisten', 'tcp'], {
    stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
  });
  const display = await readFirstLine(xvfb.stdio[3] as Readable);
  const port = await findFreePort();
  const driver = spawn('WebKitWebDriver', [`--port=${port}`], {
    stdio: ['ignore', 'ignore', 'pipe'],
    env: { ...process.env, DISPLAY: `:${display}` },
  });
  driver.stderr.resume();
  const stopProcesses = async () => {
    // Wait for `close`, because the browser's processes share the driver's stderr, which only closes once they've all
    // exited.
    await stopProcess(driver, 'close');
    await stopProcess(xvfb, 'exit');
  };
  try {
    const driverUrl = `http://127.0.0.1:${port}`;
    await expect(() => fetch(`${driverUrl}/status`)).toPass();
    const session = await startWebDriverSession(driverUrl, {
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
        await stopProcesses();
      },
    };
  } catch (error) {
    await stopProcesses();
    throw error;
  }
}

async function stopProcess(child: ChildProcess, event: 'exit' | 'close'): Promise<void> {
  const exitPromise = once(child, event);
  child.kill();
  await exitPromise;
}

async function readFirstLine(output: Readable): Promise<string> {
  for await (const line of createInterface({ input: output })) return line;
  throw new Error('Xvfb ended before it had a screen');
}

/** Asks the OS for a free port, because the driver has to be given one. */
async function findFreePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  server.close();
  await once(server, 'close');
  if (address === null || typeof address === 'string') throw new Error('the server has no port');
  return address.port;
}
