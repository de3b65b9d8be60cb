/** Reports each file's test outcomes, and the time it took to load and run, to our test runner (`test-results.mjs`). */
import type { Reporter, TestModule, TestSpecification, TestState } from 'vitest/node';
import { notePlan, noteResult } from '#build/commands/test-results.mjs';

// oxlint-disable-next-line no-default-export -- Vitest asks for one
export default class VitestTimes implements Reporter {
  onTestRunStart(files: readonly TestSpecification[]): void {
    notePlan({ total: files.length, unit: 'files' });
  }

  onTestModuleEnd(module: TestModule): void {
    const { setupDuration, collectDuration, duration } = module.diagnostic();
    const countTests = (state: TestState): number => [...module.children.allTests(state)].length;
    noteResult({
      file: module.moduleId,
      ms: setupDuration + collectDuration + duration,
      passed: countTests('passed'),
      // A file that fails to load has no failed tests, so count one failure to stop it from looking like a pass.
      failed: countTests('failed') || Number(!module.ok()),
      skipped: countTests('skipped'),
    });
  }
}
