import { useMemo } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { getOwnCardKey } from '#content/own-cards/own-card-id.ts';
import type { DeckImport } from '#study/progress/decks/imports.ts';
import type { CardList } from '#study/cards/card-list.ts';
import { readEditedKeys } from '#device/services/cards/edited-texts.ts';
import { useProgress } from '#view/features/page/use-progress.ts';
import { WRITTEN_DECK_NAME } from '#view/features/card-editor/deck-names.ts';
import { ConfirmDialog } from '#view/ui/controls/confirm-dialog.tsx';
import type { CardChange } from './card-changes.ts';
import { listImportCards, splitImportByFile, buildRemovalChange, buildSplitChange } from './import-changes.ts';
import { getImportDeckName } from './named-decks.ts';

interface ImportDialogProps {
  /** The import to remove or split. */
  readonly deckImport: DeckImport;
  readonly list: CardList;
  readonly onApply: (change: CardChange) => void;
  readonly onClose: () => void;
}

/**
 * Asks the learner to confirm removing an imported deck, and says how many of the affected cards they've studied or
 * edited.
 */
export function RemoveDeckDialog({ deckImport, list, onApply, onClose }: ImportDialogProps) {
  const removal = useMemo(() => buildRemovalChange(deckImport, list), [deckImport]);
  const { value: editedKeys, isLoaded } = useProgress(({ progress }) => readEditedKeys(progress), {
    kinds: ['ownCard'],
  });
  if (!isLoaded) return null;
  const { deletedCards, sharedCount, writtenCount } = removal;
  const reviewedCount = deletedCards.filter(({ card }) => list.collection.rows.get(card.id)?.memory).length;
  const editedText =
    editedKeys === undefined
      ? ''
      : formatEditedCount(deletedCards.filter(({ card }) => editedKeys.has(getOwnCardKey(card.id))));
  const sentences = [
    deletedCards.length === 0 && 'No cards will be deleted.',
    deletedCards.length > 0 &&
      `This deletes ${formatCount(deletedCards.length, 'card')}, of which ${formatReviewedCount(reviewedCount)}${editedText}.`,
    sharedCount > 0 &&
      `${formatCount(sharedCount, 'card stays', 'cards stay')}, because another import has ${sharedCount === 1 ? 'it' : 'them'} too.`,
    deletedCards.length > 0 && 'If you import the file again, its cards return with their schedules and your edits.',
    writtenCount > 0 &&
      `${formatCount(writtenCount, 'card that you wrote moves', 'cards that you wrote move')} to “${WRITTEN_DECK_NAME}”.`,
  ];
  return (
    <ConfirmDialog
      title={`Remove “${getImportDeckName(deckImport, list)}”?`}
      action={removal.label}
      onConfirm={() => onApply(removal)}
      onClose={onClose}
    >
      <p>{sentences.filter(Boolean).join(' ')}</p>
    </ConfirmDialog>
  );
}

const formatReviewedCount = (count: number): string => `you’ve reviewed ${count === 0 ? 'none' : count}`;
/** Returns a phrase with a leading space, ready to follow `formatReviewedCount`. */
const formatEditedCount = ({ length }: readonly unknown[]): string => ` and edited ${length === 0 ? 'none' : length}`;

export function SplitDeckDialog({ deckImport, list, onApply, onClose }: ImportDialogProps) {
  const parts = useMemo(() => splitImportByFile(deckImport, list), [deckImport]);
  const split = buildSplitChange(deckImport, list);
  return (
    <ConfirmDialog
      title={`Split “${getImportDeckName(deckImport, list)}”?`}
      action={split.label}
      onConfirm={() => onApply(split)}
      onClose={onClose}
    >
      <p>These files share a deck because they have the same name. Splitting gives each file its own deck.</p>
      <ul class="stack tight">
        {parts.map((part) => (
          <li key={part.id}>
            {part.label} <span class="quiet">· {formatCount(listImportCards(part, list).length, 'card')}</span>
          </li>
        ))}
      </ul>
    </ConfirmDialog>
  );
}
