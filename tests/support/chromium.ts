// Finds the browser for the tests. In this order, it is the one that CHROME_PATH names, one that is installed, Debian's
// package (as root or with CI set), or the one that Playwright downloads.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { findProgram, installPackages, isExecutable } from './programs.ts';

const names = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'chrome', 'microsoft-edge'];
const places = [
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
  'C:\\Program Files (x86)\\Google\\Chrome\\Application\\chrome.exe',
];

/** The path of a Chromium. Installs one if there is none. */
export async function ensureChromium(): Promise<string> {
  const namedPath = process.env.CHROME_PATH;
  if (namedPath && !isExecutable(namedPath)) throw new Error(`CHROME_PATH names ${namedPath}, which cannot be run.`);
  const found = namedPath || findSystemChromium() || (await findPlaywrightChromium());
  if (found) return found;
  const installed = (installPackages(['chromium']) && findSystemChromium()) || (await installPlaywrightChromium());
  if (installed) return installed;
  throw new Error(
    'The end-to-end tests need a Chromium. None was found, and "npx playwright install chromium" failed. ' +
      'Install Chromium or Chrome, or set CHROME_PATH to one.',
  );
}

/**
 * The path of a headless Chromium, which needs about a third less processor time than the whole browser. If it is
 * missing and cannot be installed, this returns the path of the whole browser.
 */
export async function ensureHeadlessChromium(): Promise<string> {
  const findShell = () => findProgram(['chromium-headless-shell']);
  if (process.env.CHROME_PATH) return ensureChromium();
  return findShell() || (installPackages(['chromium-headless-shell']) && findShell()) || ensureChromium();
}

/** Tests that measure whether a text fits a phone need a phone's font, and a bare Debian has only a much wider one. */
export function ensurePhoneFont(): void {
  if (!existsSync('/usr/share/fonts/truetype/noto/NotoSans-Regular.ttf')) installPackages(['fonts-noto-core']);
}

const findSystemChromium = () => findProgram(names, places);

async function installPlaywrightChromium(): Promise<string | undefined> {
  console.error('Installing the Chromium of Playwright.');
  const playwright = createRequire(import.meta.url).resolve('@playwright/test/cli');
  const result = spawnSync(process.execPath, [playwright, 'install', 'chromium'], { stdio: ['ignore', 2, 2] });
  return result.status === 0 ? findPlaywrightChromium() : undefined;
}

async function findPlaywrightChromium(): Promise<string | undefined> {
  const { chromium } = await import('@playwright/test');
  const path = chromium.executablePath();
  return existsSync(path) ? path : undefined;
}
