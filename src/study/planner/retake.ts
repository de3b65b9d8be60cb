/** When a failed check is asked for again. Apart from these rules, it waits until the end of the course. */
import type { ModuleSummary } from '#content/compiled.ts';
import { findLastWorkedSection, type Standing } from '#study/progress/course/standing.ts';
import type { DayRow } from '#study/progress/projections/rows.ts';
import { toStudyDay, type Instant, type StudyDay } from '#study/scheduling/study-day.ts';
import { findNextStepInModule, type CourseStep } from '#study/progress/course/next-step.ts';

export const COURSE_DAYS_BEFORE_RETAKE = 2;

/**
 * A check that was failed once returns after two more days of the course, whose reviews have asked its mistakes. Finishing
 * any step dismisses it, so neither failing it again nor ignoring it holds up the course.
 */
export function findEarlyRetake(standing: Standing, days: readonly DayRow[], now: Instant): CourseStep | null {
  const today = toStudyDay(now);
  const courseDays = days.filter((row) => row.day <= today && row.sectionsRead + row.checksFinished > 0);
  if (courseDays.some(({ day }) => day === today)) return null;
  for (const module of standing.modules) {
    const step = findNextStepInModule(module, standing);
    if (step?.kind !== 'check') continue;
    const failure = findOnlyFailureDay(module, standing, now);
    if (failure === undefined) continue;
    if (courseDays.filter(({ day }) => day > failure).length === COURSE_DAYS_BEFORE_RETAKE) return step;
  }
  return null;
}

/** The day on which a module's check was failed, if that has happened exactly once since the module was last read. */
export function findOnlyFailureDay(module: ModuleSummary, standing: Standing, now: Instant): StudyDay | undefined {
  const days = resultDays({ kind: 'check', module }, standing, now, findLastWorkedSection(module, standing)?.turn);
  return days.length === 1 ? days[0] : undefined;
}

export const isRetake = (step: CourseStep, standing: Standing, now: Instant): boolean =>
  resultDays(step, standing, now).length > 0;

/** Today asks for each check at most once, or a deadline's last day would never end for someone who keeps failing. */
export const isFailedToday = (step: CourseStep, standing: Standing, now: Instant): boolean =>
  resultDays(step, standing, now).includes(toStudyDay(now));

/** A passed check is never a step, so these are the days on which it was failed. */
function resultDays(
  step: Pick<CourseStep, 'kind' | 'module'>,
  { checks }: Standing,
  now: Instant,
  afterTurn = 0,
): readonly number[] {
  if (step.kind !== 'check') return [];
  return checks.flatMap(({ module, result, turn }) =>
    module === step.module.id && result && turn > afterTurn ? toStudyDay({ ...now, at: result.at }) : [],
  );
}
