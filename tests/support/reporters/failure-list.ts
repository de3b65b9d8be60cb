/** Prints the error of a browser test as soon as it fails. Playwright's own list does that only after the last test. */
import type { Reporter, TestCase, TestResult } from '@playwright/test/reporter';

const MOST_LINES = 12;

// oxlint-disable-next-line no-default-export -- Playwright asks for one
export default class FailureList implements Reporter {
  onTestEnd(test: TestCase, { errors }: TestResult): void {
    if (test.ok()) return;
    const lines = errors.flatMap(({ message = '', stack = message }) => stack.split('\n')).slice(0, MOST_LINES);
    process.stdout.write(`\nFAIL ${test.titlePath().filter(Boolean).join(' › ')}\n${lines.join('\n')}\n\n`);
  }
}
