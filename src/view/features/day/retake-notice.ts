import type { ModuleSummary } from '#content/compiled.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { findRetakeTime, type RetakeTime } from '#study/planner/retake-time.ts';

const retakePhrases: Readonly<Record<RetakeTime, string>> = {
  afterReading: 'once you’ve read the module’s remaining sections',
  tomorrow: 'tomorrow',
  afterTwoDays: 'after two more days of lessons',
  afterOtherSteps: 'at the end of the course',
};

/**
 * Says when a failed check comes back. The result screen and Today both show this on the day of the failure, so that
 * they never give different advice.
 */
export const describeRetake = (module: ModuleSummary, day: DayOverview): string =>
  `The check comes back ${retakePhrases[findRetakeTime(module, day)]}.`;
