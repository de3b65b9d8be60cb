/** Runs the screen reader Orca beside Chromium, sends real keys, and collects what Orca says. */
import { execFile } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { chromium, type Page } from '@playwright/test';
import { getLaunchOptions } from '#tests/support/browser.ts';
import { startDesktop, type Desktop } from './desktop.ts';

export interface Utterance {
  readonly words: string;
  /** Whether Orca stopped its voice afterwards although no key was pressed, so that a listener would miss the words. */
  isCutOff: boolean;
}

export interface Orca {
  readonly page: Page;
  /** What Orca has said since the last key. */
  readonly getUtterances: () => readonly Utterance[];
  /** All keys so far, each with what Orca said after it. */
  readonly transcript: () => string;
  /** Presses a key, named as xdotool does: `Return`, `space`, `shift+Tab`. Orca sees it first, and may keep it. */
  readonly press: (key: string) => Promise<void>;
  readonly close: () => Promise<void>;
}

export async function startOrca(): Promise<Orca> {
  const desktop = await startDesktop();
  try {
    const said = await listen(desktop);
    const { args = [], ...options } = await getLaunchOptions();
    const browser = await chromium.launch({
      ...options,
      headless: false,
      env: desktop.env,
      args: [...args, '--force-renderer-accessibility', '--window-size=1200,1000'],
    });
    // Without these, the page would be the phone of the other tests.
    const screen = { viewport: { width: 1150, height: 800 }, deviceScaleFactor: 1, isMobile: false, hasTouch: false };
    const page = await browser.newPage({ ...screen, locale: 'en-GB' });
    const earlier: string[] = [];
    const lines = () => said.map(({ words, isCutOff }) => `  ${words}${isCutOff ? ' (cut off)' : ''}`);
    return {
      page,
      transcript: () => [...earlier, ...lines()].join('\n'),
      getUtterances: () => said,
      press: async (key) => {
        earlier.push(...lines(), `[${key}]`);
        said.length = 0;
        await promisify(execFile)('xdotool', ['key', key], { env: desktop.env });
      },
      close: () => browser.close().finally(desktop.close),
    };
  } catch (error) {
    await desktop.close();
    throw error;
  }
}

/** Starts Orca and waits for its greeting. The returned list grows as it speaks. */
function listen({ home, start }: Desktop): Promise<Utterance[]> {
  const settings = 'orca-customizations.py';
  cpSync(join(import.meta.dirname, settings), join(home, '.local/share/orca', settings));
  const { stdout } = start('orca');
  const said: Utterance[] = [];
  const complaints: string[] = [];
  return new Promise((resolve, reject) => {
    if (!stdout) throw new Error('Orca has no output');
    const lines = createInterface({ input: stdout });
    // Orca refuses to start while the same user runs another one, and says so here.
    lines.on('close', () => reject(new Error(`Orca ended before it spoke. ${complaints.join(' ')}`)));
    lines.on('line', (line) => {
      if (!line.startsWith('{')) return void complaints.push(line);
      const { words = '', isStop } = JSON.parse(line) as { words?: string; isStop?: true };
      if (isStop) for (const utterance of said) utterance.isCutOff = true;
      if (words.trim() === '') return;
      said.push({ words: words.replaceAll(/\s+/g, ' ').trim(), isCutOff: false });
      resolve(said);
    });
  });
}
