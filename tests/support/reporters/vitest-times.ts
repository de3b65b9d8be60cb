/** Tells the runner how each file's tests have ended, and how long the file has taken to load and run. */
import type { Reporter, TestModule, TestSpecification, TestState } from 'vitest/node';
import { notePlan, noteResult } from '#build/commands/test-results.mjs';

// oxlint-disable-next-line no-default-export -- Vitest asks for one
export default class VitestTimes implements Reporter {
  onTestRunStart(files: readonly TestSpecification[]): void {
    notePlan({ total: files.length, unit: 'files' });
  }

  onTestModuleEnd(module: TestModule): void {
    const { setupDuration, collectDuration, duration } = module.diagnostic();
    const count = (state: TestState): number => [...module.children.allTests(state)].length;
    noteResult({
      file: module.moduleId,
      ms: setupDuration + collectDuration + duration,
      passed: count('passed'),
      // A file that can't be loaded has no failed test, but mustn't look as if it had passed.
      failed: count('failed') || Number(!module.ok()),
      skipped: count('skipped'),
    });
  }
}
