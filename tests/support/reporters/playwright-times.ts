/** Tells the runner how long each browser test has taken, with its set-up. */
import type { Reporter, TestCase, TestResult } from '@playwright/test/reporter';
import { noteFileTime } from '#build/commands/file-times.mjs';

// oxlint-disable-next-line no-default-export -- Playwright asks for one
export default class PlaywrightTimes implements Reporter {
  onTestEnd({ location }: TestCase, { duration }: TestResult): void {
    noteFileTime(location.file, duration);
  }
}
