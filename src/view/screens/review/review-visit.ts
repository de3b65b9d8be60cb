/**
 * Saves a review's place on the device, so that its cards, counter, score and ending carry on after an interruption.
 * The log still decides which cards are due, so a card that was graded elsewhere in the meantime is left out.
 */
import { computeMastery, findPart } from '#study/progress/mastery/mastery.ts';
import { hasTimeForCard } from '#study/scheduling/review-time.ts';
import {
  fitToTime,
  listSessionGrades,
  type GradedStep,
  type QueuedCard,
  type Session,
  type SessionStart,
} from '#study/scheduling/session.ts';
import type { LoadedReview } from '#device/services/cards/read-filtered-review.ts';
import type { NavigationService } from '#device/services/browser/navigation-service.ts';
import { openVisitRecord } from '#device/services/browser/visits.ts';
import { listDaysGrades } from './days-grades.ts';

export interface ReviewVisit extends SessionStart {
  /** The review, with only the cards that it has yet to ask. */
  readonly review: LoadedReview;
  /** Whether this is the day's review, as opposed to one with a count of its own, such as "Just five cards". */
  readonly isDaysReview: boolean;
  /** The key concepts whose Cards part was done when the review started. */
  readonly rememberedConcepts: readonly string[];
  readonly save: (session: Session) => void;
}

/** A record from 2.0.0 only has the first two fields. */
interface SavedVisit {
  readonly grades: readonly GradedStep[];
  readonly isFinished: boolean;
  /** It includes the cards that the time ran out before. */
  readonly waiting?: readonly string[];
  readonly leftMs?: number;
  /** The ratio at the start of the review, which its later grades must use too. */
  readonly forgetting?: number;
  readonly rememberedConcepts?: readonly string[];
}

interface VisitOptions {
  /**
   * A visit only carries on in a review with the same `kind` and filter, on the same study day. The day's review is
   * `all` with no filter.
   */
  readonly kind: string;
  readonly maxCards: number | undefined;
  /** A review that follows another on the same screen starts afresh, unless it's the day's. */
  readonly isFollowUp: boolean;
}

export function openReviewVisit(
  navigation: NavigationService,
  review: LoadedReview,
  { kind, maxCards, isFollowUp }: VisitOptions,
): ReviewVisit {
  const { collection, entries, filter } = review;
  const { rows, today } = collection;
  const isDaysReview = kind === 'all' && !filter;
  const openRecord = (subject: string) =>
    openVisitRecord<SavedVisit>(navigation, subject, [today, kind, filter?.query]);
  const record = openRecord(`review ${filter ? 'filtered' : kind}`);
  const isReturn = record.isReturn() && !isFollowUp;
  // Up to 2.1.0, every kind shared one record.
  const lastVisit = record.read() ?? openRecord('review').read();
  // The day's review lasts all day. Any other that's finished only comes back after Back or a reload.
  const isResumed = isDaysReview || isReturn || (!isFollowUp && !lastVisit?.isFinished && entries.length > 0);
  const visit = isResumed ? lastVisit : undefined;
  const { grades = [], waiting = [], forgetting = review.forgetting } = visit ?? {};
  const savedEntries = waiting.flatMap((id) => entries.find(({ card }) => card === id) ?? []);
  // Only a link to the whole review can add the cards that have joined it since.
  const isUnchanged = visit?.waiting !== undefined && (isReturn || maxCards !== undefined);
  const otherEntries = isUnchanged ? [] : entries.filter((entry) => !savedEntries.includes(entry));
  const leftMs = Math.min(review.leftMs, (isUnchanged ? visit.leftMs : undefined) ?? Infinity);
  const isReviewed = (card: string): boolean => rows.get(card)?.reviewDay === today;
  // The log may no longer have a grade, for example because a restore was undone.
  const earlierGrades = isDaysReview
    ? listDaysGrades([...rows.values()], today, grades)
    : grades.filter(({ card }) => isReviewed(card));
  const remaining = limitEntries([...savedEntries, ...otherEntries], earlierGrades, maxCards);
  const rememberedConcepts =
    visit?.rememberedConcepts ??
    computeMastery(collection).flatMap((mastery) => (findPart(mastery, 'cards')?.isDone ? mastery.concept.id : []));
  return {
    review: { ...review, entries: fitToTime(remaining, leftMs), forgetting, leftMs },
    isDaysReview,
    earlierGrades,
    unasked: hasTimeForCard(leftMs) ? [] : waiting.filter((card) => !isReviewed(card)),
    rememberedConcepts,
    save: (session) =>
      record.save({
        grades: listSessionGrades(session),
        isFinished: session.waiting.length === 0,
        waiting: [...session.waiting.map(({ card }) => card), ...session.unasked],
        leftMs: session.leftMs,
        forgetting,
        rememberedConcepts,
      }),
  };
}

/** The cards that the visit has already graded count towards `maxCards`, and their retries don't count again. */
function limitEntries(
  entries: readonly QueuedCard[],
  grades: readonly GradedStep[],
  maxCards?: number,
): readonly QueuedCard[] {
  const cardIds = new Set([...grades, ...entries].map(({ card }) => card));
  const keptIds = new Set([...cardIds].slice(0, maxCards));
  return entries.filter(({ card }) => keptIds.has(card));
}
