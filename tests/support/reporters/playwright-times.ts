/** Reports each browser test's outcome and duration, including set-up, to our test runner (`test-results.mjs`). */
import type { FullConfig, Reporter, Suite, TestCase, TestResult } from '@playwright/test/reporter';
import { notePlan, noteResult } from '#build/commands/test-results.mjs';

// oxlint-disable-next-line no-default-export -- Playwright asks for one
export default class PlaywrightTimes implements Reporter {
  onBegin(_config: FullConfig, suite: Suite): void {
    notePlan({ total: suite.allTests().length, unit: 'tests' });
  }

  onTestEnd(test: TestCase, { duration }: TestResult): void {
    const failed = Number(!test.ok());
    const skipped = Number(test.outcome() === 'skipped');
    noteResult({ file: test.location.file, ms: duration, passed: 1 - failed - skipped, failed, skipped });
  }
}
