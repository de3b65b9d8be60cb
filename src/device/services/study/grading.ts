/** Computes the due days that the grade buttons show, and creates the event that records the chosen grade. */
import type { Result } from '#base/result.ts';
import type { EventBody, GradeOutcome } from '#study/progress/log/event.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import { getCardReviewDay, type ReviewDaySettings } from '#study/planner/days-off.ts';
import {
  type CardMemory,
  computeDueDay,
  countDaysSinceGrade,
  getMinDaysAfterGood,
  computeMemoryDigest,
} from '#study/scheduling/card-schedule.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { grades, type Grade } from '#study/scheduling/memory.ts';
import { adjustRetention } from '#study/scheduling/forgetting-ratio.ts';
import { describeDue, toStudyDay, type Instant, type StudyDay } from '#study/scheduling/study-day.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import type { Services } from '../services.ts';
import { readSettings } from './read-settings.ts';

/** The day that a card would be due after each grade, along with the inputs that those days were computed from. */
export interface GradePreview {
  readonly card: string;
  /** The card's major revision in the content. */
  readonly major: number;
  readonly row: CardRow | undefined;
  readonly today: StudyDay;
  /** The recall probability to schedule for, after adjusting for the learner's forgetting ratio. */
  readonly retention: number;
  /** The settings that decide which days have a review. */
  readonly rhythm: ReviewDaySettings;
  readonly dueDays: Readonly<Record<Grade, StudyDay>>;
}

/** How many days ahead we count due cards for load balancing, so that no day gets many more than the others. */
const LOAD_BALANCING_DAYS = 90;

/**
 * Returns a card's memory state before its next grade. If the content has a newer major revision, the card counts as
 * new.
 */
export function getMemoryBeforeGrade(card: string, major: number, row: CardRow | undefined): CardMemory {
  if (row === undefined || row.memory === null || row.major < major) {
    return { card, memory: null, lastDay: null, latestDay: null, reps: 0 };
  }
  return row;
}

/**
 * Computes the day that a card would be due after each grade, which the grade's event then stores. `forgettingRatio`
 * adjusts the retention for how much this learner forgets (see `adjustRetention`). Only a review passes it, because
 * computing it means reading every card.
 */
export async function previewGrades(
  { progress, clock }: Pick<Services, 'progress' | 'clock'>,
  card: string,
  major: number,
  forgettingRatio = 1,
): Promise<Result<GradePreview, StorageError>> {
  const today = toStudyDay(clock.now());
  const [row, dueCounts, settings] = await Promise.all([
    progress.row('card', card),
    progress.dueCounts(today + 1, today + LOAD_BALANCING_DAYS),
    readSettings(progress),
  ]);
  if (!row.ok) return row;
  if (!dueCounts.ok) return dueCounts;
  const retention = adjustRetention(settings.retention, forgettingRatio);
  return {
    ok: true,
    value: withDueDays({ card, major, row: row.value, today, retention, rhythm: settings }, dueCounts.value),
  };
}

/** Recomputes the preview if the study day has changed by `time`, because a card can stay open for days. */
export function refreshGradePreview(preview: GradePreview, time: Instant): GradePreview {
  const today = toStudyDay(time);
  return today === preview.today ? preview : withDueDays({ ...preview, today });
}

/** `dueCounts` says how many cards are due on each of the coming days. */
function withDueDays(inputs: Omit<GradePreview, 'dueDays'>, dueCounts?: ReadonlyMap<StudyDay, number>): GradePreview {
  const memoryBefore = getMemoryBeforeGrade(inputs.card, inputs.major, inputs.row);
  const minDaysAfterGood = getMinDaysAfterGood(countDaysSinceGrade(memoryBefore, inputs.today));
  const dueDayEntries = grades.map((grade) => [
    grade,
    computeDueDay(fsrs, memoryBefore, inputs.today, grade, inputs.retention, dueCounts, minDaysAfterGood),
  ]);
  return { ...inputs, dueDays: Object.fromEntries(dueDayEntries) as Record<Grade, StudyDay> };
}

/**
 * Describes when the card would be asked again, as in "in 9 days". With weekly reviews, that's the first review after
 * it becomes due.
 */
export const describeNextReview = ({ card, rhythm, dueDays, today }: GradePreview, grade: Grade): string =>
  describeDue(getCardReviewDay(rhythm, card, dueDays[grade], today), today);

/** Creates the event for a grade, with the due day that its button showed. */
export function createCardGradedEvent(
  preview: GradePreview,
  grade: Grade,
  during: 'review' | 'recall',
  elapsedMs: number,
): Extract<EventBody, { kind: 'cardGraded' }> {
  const { card, major } = preview;
  return { kind: 'cardGraded', card, major, during, elapsedMs, ...buildGradeOutcome(preview, grade) };
}

export function buildGradeOutcome({ card, major, row, retention, dueDays }: GradePreview, grade: Grade): GradeOutcome {
  const memoryBefore = computeMemoryDigest(getMemoryBeforeGrade(card, major, row));
  return { grade, dueDay: dueDays[grade], memoryBefore, retention, isCardOnly: true };
}
