/** How far the course is, measured against the date that the learner has set under "Ready by". */
import type { ModuleSummary } from '#content/compiled.ts';
import { studyDayOf, type Instant, type StudyDay } from '#scheduling/study-day.ts';
import { deadlinePace, sharePerVisit, visitsLeft } from './deadline-pace.ts';
import { checkStep, sectionStep, type CourseStep } from './next-step.ts';
import { studiedDays } from './recent-days.ts';
import type { DayRow, SettingsRow } from '#progress/projections/rows.ts';
import type { Standing } from '#progress/course/standing.ts';

export interface Deadline {
  readonly day: StudyDay;
  /** `null` for the whole course. */
  readonly module: ModuleSummary | null;
  /** Its core sections that are not done and its checks that are not passed, in the order of the course. */
  readonly steps: readonly CourseStep[];
  /** How many steps were taken today beyond an even share among the remaining visits. Negative while some are left. */
  readonly stepsAhead: number;
  /** Whether the learner, at their usual rhythm, won't be back before the date. */
  readonly isLastVisit: boolean;
  /** Whether they will be done in time if the learner goes on as in the last week. */
  readonly isPaceEnough: boolean;
}

export interface DeadlineRequest {
  readonly modules: readonly ModuleSummary[];
  readonly standing: Standing;
  readonly days: readonly DayRow[];
  readonly settings: Pick<SettingsRow, 'readyBy' | 'readyByModule' | 'deadlineSetOn'>;
  readonly now: Instant;
}

const PACE_DAYS = 7;

/** `null` if no date is set, or if it has passed. */
export function deadlineOf({ modules, standing, days, settings, now }: DeadlineRequest): Deadline | null {
  const today = studyDayOf(now);
  const wanted = modules.filter(({ id }) => [id, ''].includes(settings.readyByModule));
  if (settings.readyBy < today || wanted.length === 0) return null;
  const ids = wanted.flatMap((module) => module.sections.map(({ id }) => id));
  const steps = wanted.flatMap((module) =>
    module.sections
      .filter(({ id }) => !standing.known.has(id))
      .map((section) => sectionStep(module, section, standing))
      .concat(checkStep(module, standing) ?? []),
  );
  const times = [
    ...standing.sections.filter((row) => row.isRead && ids.includes(row.section)).map(({ lastAt }) => lastAt),
    ...standing.checks
      .filter((row) => wanted.some(({ id }) => id === row.module))
      .flatMap(({ result }) => result?.at ?? []),
  ];
  // A section's row only tells its last visit, and a day's row does not tell the module, so the smaller count is taken.
  const takenSince = (first: StudyDay): number =>
    Math.min(
      times.filter((at) => studyDayOf({ ...now, at }) >= first).length,
      days.reduce(
        (sum, row) => sum + (row.day >= first && row.day <= today ? row.sectionsRead + row.checksFinished : 0),
        0,
      ),
    );
  const takenToday = takenSince(today);
  const pace = deadlinePace(settings, days, today);
  const visits = visitsLeft(pace, today);
  // Today counts as a day that is still to come until a step has been taken.
  const lastDay = takenToday > 0 ? today : today - 1;
  const firstDay = Math.max(
    lastDay - Math.ceil(PACE_DAYS / pace.gapDays) * pace.gapDays + 1,
    Math.min(lastDay, ...studiedDays(days, today).map(({ day }) => day)),
  );
  const perVisit = takenSince(firstDay) / Math.ceil((lastDay - firstDay + 1) / pace.gapDays);
  return {
    day: settings.readyBy,
    module: settings.readyByModule === '' ? null : (wanted[0] ?? null),
    steps,
    stepsAhead: takenToday - sharePerVisit(pace, today, steps.length + takenToday),
    isLastVisit: visits === 1,
    isPaceEnough: perVisit * (takenToday > 0 ? visits - 1 : visits) >= steps.length,
  };
}
