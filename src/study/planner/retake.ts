/** Decides when a failed check is required again. Unless these rules apply, it waits until the end of the course. */
import type { ModuleSummary } from '#content/compiled.ts';
import { findLastWorkedSection, type Standing } from '#study/progress/course/standing.ts';
import type { DayRow } from '#study/progress/projections/rows.ts';
import { toStudyDay, type Instant, type StudyDay } from '#study/scheduling/study-day.ts';
import { findNextStepInModule, type CourseStep } from '#study/progress/course/next-step.ts';

/** A course day is a day on which the learner finishes a section or a check. */
export const COURSE_DAYS_BEFORE_RETAKE = 2;

/**
 * Returns the check to retake today, or `null`. A check that has been failed once comes back after two more course
 * days, by which time the reviews have gone over its mistakes. Finishing any step dismisses the retake, so neither
 * failing it again nor ignoring it holds up the course.
 */
export function findEarlyRetake(standing: Standing, days: readonly DayRow[], now: Instant): CourseStep | null {
  const today = toStudyDay(now);
  const courseDays = days.filter((row) => row.day <= today && row.sectionsRead + row.checksFinished > 0);
  if (courseDays.some(({ day }) => day === today)) return null;
  for (const module of standing.modules) {
    const step = findNextStepInModule(module, standing);
    if (step?.kind !== 'check') continue;
    const failureDay = findOnlyFailureDay(module, standing, now);
    if (failureDay === undefined) continue;
    if (courseDays.filter(({ day }) => day > failureDay).length === COURSE_DAYS_BEFORE_RETAKE) return step;
  }
  return null;
}

/**
 * Returns the day on which a module's check was failed, if that has happened exactly once since the module was last
 * read.
 */
export function findOnlyFailureDay(module: ModuleSummary, standing: Standing, now: Instant): StudyDay | undefined {
  const failureDays = listFailureDays(
    { kind: 'check', module },
    standing,
    now,
    findLastWorkedSection(module, standing)?.turn,
  );
  return failureDays.length === 1 ? failureDays[0] : undefined;
}

export const isRetake = (step: CourseStep, standing: Standing, now: Instant): boolean =>
  listFailureDays(step, standing, now).length > 0;

/**
 * Whether the step is a check that was failed today. The Today screen requires each check at most once a day, or a
 * deadline's last day would never end for a learner who keeps failing.
 */
export const isFailedToday = (step: CourseStep, standing: Standing, now: Instant): boolean =>
  listFailureDays(step, standing, now).includes(toStudyDay(now));

/**
 * Returns the day of each finished attempt at the step's check, or an empty list for a section. Callers only pass
 * checks that haven't been passed, so these attempts are all failures. Only attempts whose `turn` (rank by recency) is
 * above `afterTurn` count.
 */
function listFailureDays(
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
