/** Measures how a learner's files come into the app: a sheet, an Anki package and a backup. */
import type { Page } from '@playwright/test';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { buildAnkiPackage, ANKI_CREATION_DAY } from '#tests/support/anki-packages.ts';
import { openApp } from '#tests/support/browser.ts';
import { distFolder } from '#tests/support/built-site.ts';
import { buildLargeSheet } from '#tests/support/card-files.ts';
import type { BenchContext } from './bench-run.ts';
import { measureBulkWrite } from './bulk-write.ts';
import { formatRoundedNumber, type BenchResult, median, formatBenchMs } from './measure.ts';
import { measureCpuMs } from './cpu-time.ts';
import { CPU_SLOWDOWN_FACTOR } from './throttle.ts';
import { OWN_CARD_COUNT, createYearLearnerBackup } from './year-learner.ts';

export function benchImport(bench: BenchContext): AsyncIterable<BenchResult> {
  const cards = OWN_CARD_COUNT * bench.effort.scale;
  return importRows(
    bench,
    `a sheet of ${formatRoundedNumber(cards)} cards`,
    'team.csv',
    Buffer.from(buildLargeSheet(cards)),
  );
}

/** The cards are due over a year, and a tenth of them are overdue. */
export function benchPackages(bench: BenchContext): AsyncIterable<BenchResult> {
  const today = Math.floor(Date.now() / DAY_MS) - ANKI_CREATION_DAY;
  const notes = Array.from({ length: OWN_CARD_COUNT * bench.effort.scale }, (_, index) => ({
    fields: [
      `What is <b>service ${index}</b> for, and who gets paged when it fails?`,
      'It keeps a part of the state. '.repeat(5),
    ],
    cards: [{ deck: `Topic ${index % 50}`, type: 2, due: today - 36 + (index % 365), ivl: 365, factor: 2500 }],
  }));
  const what = `a package of ${formatRoundedNumber(notes.length)} cards with schedules`;
  return importRows(bench, what, 'team.colpkg', buildAnkiPackage(notes, 3, {}));
}

async function* importRows(
  bench: BenchContext,
  what: string,
  name: string,
  buffer: Buffer,
): AsyncIterable<BenchResult> {
  const previews: number[] = [];
  yield* await measureBulkWrite(bench, distFolder, `${what}: saving`, async (page, url) => {
    await openApp(page, `${url}cards/import/`);
    await page.getByRole('button', { name: 'Choose a file', disabled: false }).waitFor();
    previews.push(await processorMsUntil(page, 'Found', () => choose(page, name, buffer)));
    return processorMsUntil(page, 'Added', () => page.getByRole('button', { name: /^Import \d+ cards/ }).click());
  });
  yield {
    what: '  its preview, which writes nothing',
    measured: formatBenchMs(CPU_SLOWDOWN_FACTOR * median(previews)),
    budget: '',
  };
}

export async function benchRestore(bench: BenchContext): Promise<readonly BenchResult[]> {
  const backup = Buffer.from(await createYearLearnerBackup(bench));
  return measureBulkWrite(bench, distFolder, 'restoring the backup of a year', async (page, url) => {
    await openApp(page, `${url}you/settings/`);
    await choose(page, 'quorum.jsonl', backup);
    const button = page.getByRole('dialog').getByRole('button', { name: 'Restore progress' });
    await button.waitFor();
    return processorMsUntil(page, 'Progress restored', () => button.click());
  });
}

const choose = (page: Page, name: string, buffer: Buffer): Promise<void> =>
  page.locator('[type=file]').setInputFiles({ name, mimeType: '', buffer });

/** The page is watched from inside, because Playwright's own waiting would add much processor time. */
const processorMsUntil = (page: Page, words: string, act: () => Promise<void>): Promise<number> =>
  measureCpuMs(page, async () => {
    await act();
    await page.waitForFunction((wanted) => document.querySelector('main')?.textContent.includes(wanted), words, {
      polling: 20,
    });
  });
