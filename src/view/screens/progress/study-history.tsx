import type { VNode } from 'preact';
import { href } from '#device/services/browser/navigation-service.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { useNotes } from '#view/features/notes/use-notes.ts';
import { RowList } from '#view/features/page/collapsible-row.tsx';
import { isStudyingOwnCardsOnly, type ProgressScreenState } from './read-progress.ts';
import { RememberedOwnCards } from './remembered-cards.tsx';
import { ReviewsCard } from './reviews-card.tsx';
import { StudyCalendar } from './study-calendar.tsx';
import styles from './course-record.module.css';

/** The calendar, the review chart and the learner's notes and own cards. None of it is part of the printed record. */
export function StudyHistory({ state }: { readonly state: ProgressScreenState }): VNode {
  const { collection, days, today } = state;
  const { notes } = useNotes();
  // A learner who only studies their own cards has the chart of them on Progress.
  const hasOwnCardsChart = collection !== null && collection.ownCardIds.length > 0 && !isStudyingOwnCardsOnly(state);
  return (
    <div class={styles.history} data-print="no">
      <StudyCalendar days={days} today={today} />
      {collection && <ReviewsCard collection={collection} />}
      {hasOwnCardsChart && <RememberedOwnCards collection={collection} />}
      {notes && notes.length > 0 && (
        <RowList>
          <LinkRow href={href('/you/notes/')} end={notes.length}>
            Your notes and bookmarks
          </LinkRow>
        </RowList>
      )}
    </div>
  );
}
