import { useState } from 'preact/hooks';
import { getMajorRevision } from '#content/revision.ts';
import { formatDayInterval } from '#view/features/formatting/format-day-interval.ts';
import { formatRelativeDate } from '#view/features/formatting/format-date.ts';
import type { CardHistory } from '#study/scheduling/card-history.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { CardList, ListedCard } from '#study/cards/card-list.ts';
import { getCardStatus } from '#study/cards/card-status.ts';
import { getCardWording } from '#study/cards/study-card.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { CardFace } from '#view/features/cards/card-face.tsx';
import { CardOrigin } from '#view/features/cards/card-origin.tsx';
import { OutdatedWording } from '#view/features/cards/outdated-wording.tsx';
import { useCardDialog } from '#view/features/card-editor/use-card-dialog.tsx';
import { useProgress } from '#view/features/page/use-progress.ts';
import { LessonExcerpt } from '#view/features/reading/lesson-excerpt.tsx';
import { ConflictResolver } from '#view/features/writing/conflict-resolver.tsx';
import { type CardChange, listCardChanges } from './card-changes.ts';
import { describeListedCard } from './describe-card.ts';
import styles from './cards-screen.module.css';
import { ChangeButtons } from './change-buttons.tsx';

interface CardDetailsProps {
  readonly listedCard: ListedCard;
  readonly collection: CardList['collection'];
  /** The names of the imported decks that contain the card. */
  readonly deckNames: readonly string[];
  readonly onApply: (change: CardChange) => void;
  readonly onClose: () => void;
}

/** The labels for the fields that `ConflictResolver` shows if the card was edited on two devices. */
const fieldLabels = {
  prompt: 'Question',
  answer: 'Answer',
  tags: 'Tags',
  concept: 'Concept',
  reversed: 'Reversed',
  import: 'Import',
};

/** A dialog for one card, with its answer, its history, the paragraph that teaches it, and its actions. */
export function CardDetails({ listedCard, collection, deckNames, onApply, onClose }: CardDetailsProps) {
  const { card, isDeleted, importLabel } = listedCard;
  const row = collection.rows.get(card.id);
  const status = getCardStatus(card, row, collection.today);
  const [savedMessage, setSavedMessage] = useState('');
  const { open: openCardDialog, dialog: cardDialog } = useCardDialog(setSavedMessage);
  const { value: histories } = useProgress(({ progress }) => progress.cardHistories([card.id]), {
    kinds: ['card'],
    subject: card.id,
  });
  // Hide the history if the card hasn't been started, or has had a major revision since it was last graded.
  const history = row?.memory && row.major >= getMajorRevision(card) ? (histories?.get(card.id) ?? []) : [];
  const isOwn = 'text' in card;
  return (
    <>
      <Dialog title={isOwn ? 'Your card' : 'Card'} isOpen onClose={onClose}>
        <CardFace card={getCardWording(card, row)} isShown />
        <p class="quiet">
          {describeListedCard(listedCard, collection)}
          {status.kind === 'learning' && ` · about ${Math.round(status.recall * 100)}\u00a0% chance of remembering`}
        </p>
        {deckNames.map((name) => (
          <p key={name} class="quiet">
            Deck: <bdi>{name}</bdi>
          </p>
        ))}
        {isOwn && card.text.tags.length > 0 && <p class="quiet">Tags: {card.text.tags.join(', ')}</p>}
        {importLabel && <p class="quiet">Imported from {importLabel}</p>}
        <OutdatedWording card={card} row={row} />
        <ConflictResolver
          kind={isOwn ? 'ownCard' : 'wording'}
          row={isOwn ? card.writing : row?.wording}
          labels={fieldLabels}
        />
        {isOwn && <CardOrigin card={card} row={row} sources={[]} isShown />}
        <div class="lines">
          {!isOwn && row?.reworded && (
            <Disclosure summary="Original card">
              <CardFace card={card} isShown />
            </Disclosure>
          )}
          {!isOwn && (
            <Disclosure summary="Related sections">
              <LessonExcerpt paragraph={card.paragraph} module={card.module} />
            </Disclosure>
          )}
          {history.length > 0 && (
            <Disclosure summary="History">
              <HistoryTable history={history} today={collection.today} />
            </Disclosure>
          )}
        </div>
        <div class="buttons even">
          {!isDeleted && <Button onClick={() => openCardDialog({ kind: 'edit', card, row })}>Edit</Button>}
          {!isOwn && (
            <Button onClick={() => openCardDialog({ kind: 'report', what: 'card', reported: card })}>Report</Button>
          )}
        </div>
        <ChangeButtons changes={listCardChanges([listedCard], collection.rows)} onApply={onApply} />
        <p class="quiet" role="status">
          {savedMessage}
        </p>
      </Dialog>
      {cardDialog}
    </>
  );
}

/** Lists a card's grades, each with the memory's stability afterwards. */
function HistoryTable({ history, today }: { readonly history: CardHistory; readonly today: StudyDay }) {
  return (
    <table class={styles.history}>
      <thead>
        <tr>
          <th scope="col">Day</th>
          <th scope="col">Grade</th>
          <th scope="col">Memory lasts</th>
        </tr>
      </thead>
      <tbody>
        {history.map(({ day, grade, stability }, index) => (
          <tr key={index}>
            <td>{formatRelativeDate(day, today)}</td>
            <td>{grade}</td>
            <td>{formatDayInterval(stability)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
