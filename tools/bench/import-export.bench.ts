/** Measures importing a spreadsheet or an Anki package, and exporting the spreadsheet's cards again. */
import type { Page } from '@playwright/test';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { buildAnkiPackage, ANKI_CREATION_DAY } from '#tests/optional/card-files/support/anki-packages.ts';
import { buildLargeSheet } from '#tests/optional/card-files/support/card-files.ts';
import { openApp } from '#tests/support/browser.ts';
import type { BenchContext } from './bench-run.ts';
import { chooseFile, measureBulkOperations, measureDownload, measureUntilText } from './bulk-operations.ts';
import { formatRoundedNumber, type BenchResult } from './measure.ts';

const CARD_COUNTS = [20, 1000, 10_000];

export async function* benchImportExport(bench: BenchContext): AsyncIterable<BenchResult> {
  for (const count of bench.effort.scale < 1 ? CARD_COUNTS.slice(0, 1) : CARD_COUNTS) {
    for (const [kind, fileName, buffer] of [
      ['a sheet', 'team.csv', Buffer.from(buildLargeSheet(count))],
      ['an Anki package', 'team.colpkg', buildPackage(count)],
    ] as const) {
      yield* await measureBulkOperations(bench, {
        input: `${kind} of ${formatRoundedNumber(count)} cards`,
        write: 'importing',
        goal: 1.5,
        run: async (page, url) => {
          await openApp(page, `${url}cards/import/`);
          await page.getByRole('button', { name: 'Choose a file', disabled: false }).waitFor();
          const previewMs = await measureUntilText(page, 'Found', () => chooseFile(page, fileName, buffer));
          const button = page.getByRole('button', { name: /^Import \d+ cards/ });
          const writeMs = await measureUntilText(page, 'Added', () => button.click());
          const exportTimes = fileName.endsWith('.csv') && { exporting: await measureExport(page, url, count) };
          return { writeMs, others: { 'its preview': previewMs, ...exportTimes } };
        },
      });
    }
  }
}

/** The cards' due dates are spread over 365 days, of which 36 are in the past, so about a tenth of them are overdue. */
function buildPackage(cardCount: number): Buffer {
  const ankiToday = Math.floor(Date.now() / DAY_MS) - ANKI_CREATION_DAY;
  const notes = Array.from({ length: cardCount }, (_, index) => ({
    fields: [
      `What is <b>service ${index}</b> for, and who gets paged when it fails?`,
      'It keeps a part of the state. '.repeat(5),
    ],
    // In Anki, type 2 is a review card, `ivl` is the interval in days, and `factor` is the ease × 1,000.
    cards: [{ deck: `Topic ${index % 50}`, type: 2, due: ankiToday - 36 + (index % 365), ivl: 365, factor: 2500 }],
  }));
  // 3 is the generation of Anki's package format, and `{}` means that there are no media files.
  return buildAnkiPackage(notes, 3, {});
}

async function measureExport(page: Page, url: string, cardCount: number): Promise<number> {
  await openApp(page, `${url}cards/?from=mine`);
  for (const name of ['Select', 'All', 'Actions']) await page.getByRole('button', { name, exact: true }).click();
  return measureDownload(page, ['Export for Anki', `Export ${cardCount} cards`]);
}
