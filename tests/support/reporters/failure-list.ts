/**
 * Prints a browser test's error as soon as the test fails. Playwright's list reporter waits until all tests have run.
 */
import type { Reporter, TestCase, TestResult } from '@playwright/test/reporter';

const MAX_ERROR_LINES = 12;

// oxlint-disable-next-line no-default-export -- Playwright asks for one
export default class FailureList implements Reporter {
  onTestEnd(test: TestCase, { errors }: TestResult): void {
    if (test.ok()) return;
    const lines = errors.flatMap(({ message = '', stack = message }) => stack.split('\n')).slice(0, MAX_ERROR_LINES);
    process.stdout.write(`\nFAIL ${test.titlePath().filter(Boolean).join(' › ')}\n${lines.join('\n')}\n\n`);
  }
}
