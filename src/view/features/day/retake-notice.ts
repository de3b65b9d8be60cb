import type { ModuleSummary } from '#content/compiled.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { findRetakeTime, type RetakeTime } from '#study/planner/retake-time.ts';

const endings: Readonly<Record<RetakeTime, string>> = {
  afterReading: 'once you’ve read the module’s remaining sections',
  tomorrow: 'tomorrow',
  afterTwoDays: 'after two more days of lessons',
  afterOtherSteps: 'at the end of the course',
};

/** The result and Today both show this on the day of a failure, so that they never give different advice. */
export const describeRetake = (module: ModuleSummary, day: DayOverview): string =>
  `The check comes back ${endings[findRetakeTime(module, day)]}.`;
