/** Runs the Orca screen reader alongside Chromium, sends real key presses, and records what Orca says. */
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
  /**
   * Whether Orca interrupted its own speech afterwards, without a key press, so that a listener would miss these words.
   */
  isCutOff: boolean;
}

export interface Orca {
  readonly page: Page;
  /** Returns what Orca has said since the last key press. */
  readonly getUtterances: () => readonly Utterance[];
  /** Returns every key pressed so far, each followed by what Orca said in response. */
  readonly transcript: () => string;
  /**
   * Presses a key, given by its xdotool name: `Return`, `space`, `shift+Tab`. Orca receives it first, and may consume
   * it.
   */
  readonly press: (key: string) => Promise<void>;
  readonly close: () => Promise<void>;
}

export async function startOrca(): Promise<Orca> {
  const desktop = await startDesktop();
  try {
    const utterances = await launchOrca(desktop);
    const { args = [], ...options } = await getLaunchOptions();
    const browser = await chromium.launch({
      ...options,
      headless: false,
      env: desktop.env,
      args: [...args, '--force-renderer-accessibility', '--window-size=1200,1000'],
    });
    // Override the phone emulation that the other tests use.
    const desktopOptions = {
      viewport: { width: 1150, height: 800 },
      deviceScaleFactor: 1,
      isMobile: false,
      hasTouch: false,
    };
    const page = await browser.newPage({ ...desktopOptions, locale: 'en-GB' });
    const transcriptLines: string[] = [];
    const formatUtterances = () => utterances.map(({ words, isCutOff }) => `  ${words}${isCutOff ? ' (cut off)' : ''}`);
    return {
      page,
      transcript: () => [...transcriptLines, ...formatUtterances()].join('\n'),
      getUtterances: () => utterances,
      press: async (key) => {
        transcriptLines.push(...formatUtterances(), `[${key}]`);
        utterances.length = 0;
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
function launchOrca({ home, start }: Desktop): Promise<Utterance[]> {
  const settingsFile = 'orca-customizations.py';
  cpSync(join(import.meta.dirname, settingsFile), join(home, '.local/share/orca', settingsFile));
  const { stdout } = start('orca');
  const utterances: Utterance[] = [];
  const errorLines: string[] = [];
  return new Promise((resolve, reject) => {
    if (!stdout) throw new Error('Orca has no output');
    const lines = createInterface({ input: stdout });
    // Orca refuses to start if the same user is already running another instance, and prints the reason to stdout.
    lines.on('close', () => reject(new Error(`Orca ended before it spoke. ${errorLines.join(' ')}`)));
    lines.on('line', (line) => {
      if (!line.startsWith('{')) return void errorLines.push(line);
      const { words = '', isStop } = JSON.parse(line) as { words?: string; isStop?: true };
      if (isStop) for (const utterance of utterances) utterance.isCutOff = true;
      if (words.trim() === '') return;
      utterances.push({ words: words.replaceAll(/\s+/g, ' ').trim(), isCutOff: false });
      resolve(utterances);
    });
  });
}
