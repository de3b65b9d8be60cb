/**
 * Reporters for Vitest and Playwright that record each failure in the file that `FAILURES_FILE` names, so that
 * `build/commands/test.ts` can repeat it at the end of a run. The runners' JSON reports omit Vitest's diffs and
 * unhandled errors.
 */
import { appendFileSync } from 'node:fs';
import { relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { Reporter as PlaywrightReporter, TestCase, TestError, TestResult } from '@playwright/test/reporter';
import type { TestError as VitestError } from 'vitest';
import type { Reporter as VitestReporter } from 'vitest/node';

export const vitestFailureReporter: VitestReporter = {
  onTestRunEnd(modules, unhandledErrors) {
    for (const module of modules) {
      const file = relative('.', module.moduleId);
      recordVitestFailure(file, module.errors());
      for (const suite of module.children.allSuites()) {
        recordVitestFailure(`${file} > ${suite.fullName}`, suite.errors());
      }
      for (const test of module.children.allTests('failed')) {
        recordVitestFailure(`${file} > ${test.fullName}`, test.result().errors);
      }
    }
    recordVitestFailure('Outside any test', unhandledErrors);
  },
};

// oxlint-disable-next-line no-default-export -- Playwright asks for one
export default class PlaywrightFailureReporter implements PlaywrightReporter {
  onTestEnd(test: TestCase, { errors }: TestResult): void {
    if (test.outcome() !== 'unexpected') return;
    const name = test.titlePath().filter(Boolean).join(' > ');
    // A timeout comes before the error that says what the test was waiting for.
    for (const error of errors.slice(0, 2)) recordPlaywrightFailure(name, error);
  }

  onError(error: TestError): void {
    recordPlaywrightFailure('Outside any test', error);
  }
}

function recordVitestFailure(name: string, [error]: readonly VitestError[] = []): void {
  if (!error) return;
  const frame = error.stacks?.find(({ file }) => !file.includes('node_modules'));
  const changedLines = error.diff?.split('\n').filter((line) => /^[-+]/.test(stripVTControlCharacters(line))) ?? [];
  recordFailure(name, frame, [error.message, ...changedLines].join('\n'));
}

function recordPlaywrightFailure(name: string, { location, message, value }: TestError): void {
  recordFailure(name, location, message ?? value ?? '');
}

function recordFailure(name: string, location: { file: string; line: number } | undefined, error: string): void {
  const path = process.env['FAILURES_FILE'];
  const title = location ? `${name} (${relative('.', location.file)}:${location.line})` : name;
  if (path) appendFileSync(path, `${JSON.stringify({ title, error })}\n`);
}
