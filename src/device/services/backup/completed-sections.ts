import type { ModuleSummary } from '#content/compiled.ts';
import { computeModuleProgress } from '#study/progress/course/module-progress.ts';
import { computeStanding } from '#study/progress/course/standing.ts';
import { replayBackup } from '#device/storage/backup/backup-rows.ts';

/** Matches the events that decide whether a section is done, including the marker for half of a split section. */
const COMPLETION_PATTERN = /"(?:section\w+|checkStarted|checkFinished|clockCorrected)"|"first-half:/;

/** Counts a backup's completed sections in the same way as the Progress tab. */
export async function countCompletedSections(text: string, modules: readonly ModuleSummary[]): Promise<number> {
  const getRows = await replayBackup(text, COMPLETION_PATTERN);
  const rows = { sections: getRows('section'), checks: getRows('check'), prompts: getRows('prompt') };
  const { known } = computeStanding(modules, rows);
  return modules.reduce((sum, module) => sum + computeModuleProgress(module, known).done, 0);
}
