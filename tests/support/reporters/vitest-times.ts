/** Tells the runner how long each file of tests has taken, including the time to load its modules. */
import type { Reporter, TestModule } from 'vitest/node';
import { noteFileTime } from '#build/commands/file-times.mjs';

// oxlint-disable-next-line no-default-export -- Vitest asks for one
export default class VitestTimes implements Reporter {
  onTestModuleEnd(module: TestModule): void {
    const { setupDuration, collectDuration, duration } = module.diagnostic();
    noteFileTime(module.moduleId, setupDuration + collectDuration + duration);
  }
}
