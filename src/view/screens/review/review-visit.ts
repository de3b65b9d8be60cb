/**
 * Saves a review's place on the device, so that its cards, counter, score and ending carry on after an interruption.
 * The log still decides which cards are due, so a card that was graded elsewhere in the meantime is left out.
 */
import { computeMastery, findPart } from '#study/progress/mastery/mastery.ts';
import { listSessionGrades, type GradedStep, type QueuedCard, type Session } from '#study/scheduling/session.ts';
import type { LoadedReview } from '#device/services/cards/read-filtered-review.ts';
import type { NavigationService } from '#device/services/browser/navigation-service.ts';
import { openVisitRecord } from '#device/services/browser/visits.ts';

export interface ReviewVisit {
  /** The review, with only the cards that it has yet to ask. */
  readonly review: LoadedReview;
  readonly earlierGrades: readonly GradedStep[];
  /** The key concepts whose Cards part was done when the review started. */
  readonly rememberedConcepts: readonly string[];
  readonly save: (session: Session) => void;
}

/** A record from 2.0.0 only has the first two fields. */
interface SavedVisit {
  readonly grades: readonly GradedStep[];
  readonly isFinished: boolean;
  readonly waiting?: readonly string[];
  readonly leftMs?: number;
  /** The ratio at the start of the review, which its later grades must use too. */
  readonly forgetting?: number;
  readonly rememberedConcepts?: readonly string[];
}

interface VisitOptions {
  /** A visit only carries on in a review with the same `kind` and filter, on the same study day. */
  readonly kind: string;
  readonly maxCards: number | undefined;
  /** A review that follows another on the same screen starts its own count. */
  readonly isFollowUp: boolean;
}

export function openReviewVisit(
  navigation: NavigationService,
  review: LoadedReview,
  { kind, maxCards, isFollowUp }: VisitOptions,
): ReviewVisit {
  const { collection, entries, filter } = review;
  const record = openVisitRecord<SavedVisit>(navigation, 'review', [collection.today, kind, filter?.query]);
  const isReturn = record.isReturn();
  const lastVisit = isFollowUp ? undefined : record.read();
  // A finished review only comes back after Back or a reload.
  const visit = isReturn || (!lastVisit?.isFinished && entries.length > 0) ? lastVisit : undefined;
  const { waiting = [], leftMs = review.leftMs, forgetting = review.forgetting } = visit ?? {};
  const savedEntries = waiting.flatMap((id) => entries.find(({ card }) => card === id) ?? []);
  const otherEntries = entries.filter((entry) => !savedEntries.includes(entry));
  // Only a link to the whole review can add the cards that have joined it since.
  const isUnchanged = visit?.waiting !== undefined && (isReturn || maxCards !== undefined);
  // The log may no longer have a grade, for example because a restore was undone.
  const earlierGrades = (visit?.grades ?? []).filter(
    ({ card }) => collection.rows.get(card)?.reviewDay === collection.today,
  );
  const remaining = isUnchanged
    ? savedEntries
    : limitEntries([...savedEntries, ...otherEntries], earlierGrades, maxCards);
  const rememberedConcepts =
    visit?.rememberedConcepts ??
    computeMastery(collection).flatMap((mastery) => (findPart(mastery, 'cards')?.isDone ? mastery.concept.id : []));
  return {
    review: {
      ...review,
      entries: remaining,
      forgetting,
      leftMs: isUnchanged ? Math.min(leftMs, review.leftMs) : review.leftMs,
    },
    earlierGrades,
    rememberedConcepts,
    save: (session) =>
      record.save({
        grades: listSessionGrades(session),
        isFinished: session.waiting.length === 0,
        waiting: session.waiting.map(({ card }) => card),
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
