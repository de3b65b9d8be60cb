/** Measures how long the app takes to load a learner's files: a spreadsheet, an Anki package and a backup. */
import type { Page } from '@playwright/test';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { buildAnkiPackage, ANKI_CREATION_DAY } from '#tests/optional/card-files/support/anki-packages.ts';
import { openApp } from '#tests/support/browser.ts';
import { buildLargeSheet } from '#tests/optional/card-files/support/card-files.ts';
import type { BenchContext } from './bench-run.ts';
import { measureBulkWrite } from './bulk-write.ts';
import { formatRoundedNumber, type BenchResult } from './measure.ts';
import { measureCpuMs } from './cpu-time.ts';
import { prepareBenchSites } from './versions.ts';
import { OWN_CARD_COUNT, createYearLearnerBackup } from './year-learner.ts';

/** Measures importing a CSV file. */
export function benchImport(context: BenchContext): Promise<readonly BenchResult[]> {
  const cardCount = OWN_CARD_COUNT * context.effort.scale;
  return measureImport(
    context,
    `a sheet of ${formatRoundedNumber(cardCount)} cards`,
    'team.csv',
    Buffer.from(buildLargeSheet(cardCount)),
  );
}

/**
 * Measures importing an Anki package. The cards' due dates are spread over 365 days, of which 36 are in the past, so
 * about a tenth of the cards are overdue.
 */
export function benchPackages(context: BenchContext): Promise<readonly BenchResult[]> {
  const ankiToday = Math.floor(Date.now() / DAY_MS) - ANKI_CREATION_DAY;
  const notes = Array.from({ length: OWN_CARD_COUNT * context.effort.scale }, (_, index) => ({
    fields: [
      `What is <b>service ${index}</b> for, and who gets paged when it fails?`,
      'It keeps a part of the state. '.repeat(5),
    ],
    // In Anki, type 2 is a review card, `ivl` is the interval in days, and `factor` is the ease × 1,000.
    cards: [{ deck: `Topic ${index % 50}`, type: 2, due: ankiToday - 36 + (index % 365), ivl: 365, factor: 2500 }],
  }));
  const label = `a package of ${formatRoundedNumber(notes.length)} cards with schedules`;
  // 3 is the generation of Anki's package format, and `{}` means that there are no media files.
  return measureImport(context, label, 'team.colpkg', buildAnkiPackage(notes, 3, {}));
}

function measureImport(
  context: BenchContext,
  label: string,
  fileName: string,
  buffer: Buffer,
): Promise<readonly BenchResult[]> {
  return measureBulkWrite(context, prepareBenchSites(context), `${label}: saving`, async (page, url) => {
    await openApp(page, `${url}cards/import/`);
    await page.getByRole('button', { name: 'Choose a file', disabled: false }).waitFor();
    const previewMs = await measureCpuMsUntilText(page, 'Found', () => chooseFile(page, fileName, buffer));
    const button = page.getByRole('button', { name: /^Import \d+ cards/ });
    return { previewMs, writeMs: await measureCpuMsUntilText(page, 'Added', () => button.click()) };
  });
}

export async function benchRestore(context: BenchContext): Promise<readonly BenchResult[]> {
  const backup = Buffer.from(await createYearLearnerBackup(context.root, context.effort.scale));
  const restore = async (page: Page, url: string): Promise<{ readonly writeMs: number }> => {
    await openApp(page, `${url}you/settings/`);
    await chooseFile(page, 'quorum.jsonl', backup);
    const button = page.getByRole('dialog').getByRole('button', { name: 'Restore progress' });
    await button.waitFor();
    return { writeMs: await measureCpuMsUntilText(page, 'Progress restored', () => button.click()) };
  };
  return measureBulkWrite(context, prepareBenchSites(context), 'restoring the backup of a year', restore, 2);
}

const chooseFile = (page: Page, name: string, buffer: Buffer): Promise<void> =>
  page.locator('[type=file]').setInputFiles({ name, mimeType: '', buffer });

/**
 * Measures the CPU time from calling `act` until the text appears. It polls from inside the page, because waiting with
 * a Playwright locator would add a lot of CPU time.
 */
const measureCpuMsUntilText = (page: Page, expectedText: string, act: () => Promise<void>): Promise<number> =>
  measureCpuMs(page, async () => {
    await act();
    await page.waitForFunction((text) => document.querySelector('main')?.textContent.includes(text), expectedText, {
      polling: 20,
    });
  });
