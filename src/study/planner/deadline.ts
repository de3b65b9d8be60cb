/** How far the course is, measured against the date that the learner has set under "Ready by". */
import type { ModuleSummary } from '#content/compiled.ts';
import { studyDayOf, type Instant, type StudyDay } from '#scheduling/study-day.ts';
import { deadlinePace, stepsPerVisit, usualPace, visitsLeft } from './deadline-pace.ts';
import { checkStep, sectionStep, type CourseStep } from '#progress/course/next-step.ts';
import { isFailedToday } from './retake.ts';
import type { DayRow, SettingsRow } from '#progress/projections/rows.ts';
import type { Standing } from '#progress/course/standing.ts';

export interface Deadline {
  readonly day: StudyDay;
  /** `null` for the whole course. */
  readonly module: ModuleSummary | null;
  /** Its core sections that are not done and its checks that are not passed, in the order of the course. */
  readonly steps: readonly CourseStep[];
  /** Those that today may still ask for. */
  readonly askable: readonly CourseStep[];
  /** How many steps were taken today beyond an even share among the remaining visits. Negative while some are left. */
  readonly stepsAhead: number;
  /** Today's share of the steps or, once that's done, the next visit's. */
  readonly perVisit: number;
  readonly gapDays: number;
  /** Whether another gap like the longest recent one would end after the date. */
  readonly mayBeLastVisit: boolean;
  /** Whether even the learner's usual gap would, so that today has to take every step. */
  readonly isLastVisit: boolean;
}

export interface DeadlineRequest {
  readonly modules: readonly ModuleSummary[];
  readonly standing: Standing;
  readonly days: readonly DayRow[];
  readonly settings: Pick<SettingsRow, 'readyBy' | 'readyByModule' | 'deadlineSetOn'>;
  readonly now: Instant;
}

/** `null` if no date is set, or if it has passed. */
export function deadlineOf(request: DeadlineRequest): Deadline | null {
  const { modules, standing, days, settings, now } = request;
  const today = studyDayOf(now);
  const wanted = modules.filter(({ id }) => [id, ''].includes(settings.readyByModule));
  if (settings.readyBy < today || wanted.length === 0) return null;
  const steps = wanted.flatMap((module) =>
    module.sections
      .filter(({ id }) => !standing.known.has(id))
      .map((section) => sectionStep(module, section, standing))
      .concat(checkStep(module, standing) ?? []),
  );
  const askable = steps.filter((step) => !isFailedToday(step, standing, now));
  const taken = stepsTakenToday(wanted, request);
  const [pace, usual] = [deadlinePace(settings, days, today), usualPace(settings, days, today)];
  const share = stepsPerVisit(pace, usual, today, askable.length + taken);
  const nextVisit = Math.min(today + usual.gapDays, settings.readyBy);
  return {
    day: settings.readyBy,
    module: settings.readyByModule === '' ? null : (wanted[0] ?? null),
    steps,
    askable,
    stepsAhead: taken - share,
    perVisit: taken < share ? share : stepsPerVisit(pace, usual, nextVisit, steps.length),
    gapDays: pace.gapDays,
    mayBeLastVisit: visitsLeft(pace, today) === 1,
    isLastVisit: visitsLeft(usual, today) === 1,
  };
}

/** A section's row only records its last visit, and a day's row doesn't record the module, so this takes the smaller count. */
function stepsTakenToday(modules: readonly ModuleSummary[], { standing, days, now }: DeadlineRequest): number {
  const today = studyDayOf(now);
  const ids = modules.flatMap((module) => module.sections.map(({ id }) => id));
  const times = [
    ...standing.sections.filter((row) => row.isRead && ids.includes(row.section)).map(({ lastAt }) => lastAt),
    ...standing.checks
      .filter((row) => modules.some(({ id }) => id === row.module))
      .flatMap(({ result }) => result?.at ?? []),
  ];
  const done = days.find(({ day }) => day === today);
  return Math.min(
    times.filter((at) => studyDayOf({ ...now, at }) >= today).length,
    done ? done.sectionsRead + done.checksFinished : 0,
  );
}
