/**
 * Saves a review's grades on the device, so that its counter and its score carry on after an interruption. The
 * remaining cards aren't saved, because the log knows better what's still due.
 */
import { listSessionGrades, type GradedStep, type Session } from '#study/scheduling/session.ts';
import type { LoadedReview } from '#device/services/cards/read-filtered-review.ts';
import type { NavigationService } from '#device/services/browser/navigation-service.ts';
import { openVisitRecord } from '#device/services/browser/visits.ts';

export interface ReviewVisitRecord {
  /** Returns the grades to carry on from. A finished review's grades only come back after Back or a reload. */
  readonly readGrades: () => readonly GradedStep[];
  readonly save: (session: Session) => void;
}

interface ReviewVisit {
  readonly grades: readonly GradedStep[];
  readonly isFinished: boolean;
}

/** A visit only carries on in a review with the same `kind` and filter, on the same study day. */
export function openReviewVisit(
  navigation: NavigationService,
  { collection: { rows, today }, entries, filter }: LoadedReview,
  kind: string,
): ReviewVisitRecord {
  const record = openVisitRecord<ReviewVisit>(navigation, 'review', [today, kind, filter?.query]);
  return {
    readGrades: () => {
      const visit = record.read();
      if (!visit || (!record.isReturn() && (visit.isFinished || entries.length === 0))) return [];
      // The log may no longer have a grade, for example because a restore was undone.
      return visit.grades.filter(({ card }) => rows.get(card)?.reviewDay === today);
    },
    save: (session) => record.save({ grades: listSessionGrades(session), isFinished: session.waiting.length === 0 }),
  };
}
