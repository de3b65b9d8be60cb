import { getMajorRevision } from '#content/revision.ts';
import { isWordingOutdated } from '#study/progress/writing/card-wording.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import type { StudyCard } from '#study/cards/study-card.ts';

/**
 * Shows the learner's rewording of a course card if the course has since changed that card. The card itself then shows
 * the course's new wording.
 */
export function OutdatedWording({ card, row }: { readonly card: StudyCard; readonly row: CardRow | undefined }) {
  if (!row?.reworded || !isWordingOutdated(row, getMajorRevision(card))) return null;
  return (
    <p class="quiet">
      The course has changed this card since you edited it. Your version: <q>{row.reworded.prompt}</q>{' '}
      {row.reworded.answer && <q>{row.reworded.answer}</q>}
    </p>
  );
}
