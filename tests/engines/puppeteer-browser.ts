// Puppeteer drives these, because Playwright needs WebDriver BiDi commands that Debian's Firefox ESR 153 lacks.
import { type ElementHandle, launch, type LaunchOptions } from 'puppeteer-core';
import { browserArguments } from '#tests/support/browser.ts';
import { ensureChromium } from '#tests/support/chromium.ts';
import { findFirefox } from '#tests/support/engines.ts';
import { type EngineBrowser, type BrowserFolders, phoneViewport } from './engine-browser.ts';

export async function startChromium({ profile, downloads }: BrowserFolders): Promise<EngineBrowser> {
  return launchBrowser({
    executablePath: await ensureChromium(),
    args: [...browserArguments],
    userDataDir: profile,
    downloadBehavior: { policy: 'allow', downloadPath: downloads },
  });
}

export async function startFirefox({ profile, downloads }: BrowserFolders): Promise<EngineBrowser> {
  const executablePath = findFirefox();
  if (executablePath === undefined) throw new Error('there is no Firefox here');
  return launchBrowser({
    browser: 'firefox',
    executablePath,
    userDataDir: profile,
    extraPrefsFirefox: {
      'browser.download.folderList': 2,
      'browser.download.dir': downloads,
    },
  });
}

async function launchBrowser(options: LaunchOptions): Promise<EngineBrowser> {
  const browser = await launch({ ...options, headless: true, defaultViewport: phoneViewport });
  const [page = await browser.newPage()] = await browser.pages();
  const findElement = async (expression: string) => {
    const element = (await page.evaluateHandle(expression)).asElement();
    if (element === null) throw new Error(`no element: ${expression}`);
    return element as ElementHandle;
  };
  return {
    open: async (url) => void (await page.goto(url)),
    back: async () => void (await page.evaluate('setTimeout(() => history.back())')),
    evaluate: async <Value>(expression: string) => (await page.evaluate(expression)) as Value,
    tap: async (element) => (await findElement(element)).click(),
    chooseFile: async (element, path) =>
      ((await findElement(element)) as ElementHandle<HTMLInputElement>).uploadFile(path),
    screenshot: async () => Buffer.from(await page.screenshot()),
    close: () => browser.close(),
  };
}
