import type { VNode } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { groupBy } from '#base/group-by.ts';
import { formatCount } from '#base/plural.ts';
import { findPossibleAnkiFile } from '#study/progress/decks/anki-origin.ts';
import type { CardList } from '#study/cards/card-list.ts';
import { findExportDeckNames } from '#study/cards/decks.ts';
import { readEditedKeys } from '#device/services/cards/edited-texts.ts';
import type { StudyCard } from '#study/cards/study-card.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { describeBackupError } from '#view/features/backup/backup-messages.ts';
import type { CommandOutcome } from '#view/features/backup/outcome-notice.tsx';
import styles from '#view/features/card-editor/card-forms.module.css';
import { useProgress } from '#view/features/page/use-progress.ts';
import { saveCardExport } from './save-card-export.ts';

export interface ExportDialogProps {
  readonly cards: readonly StudyCard[];
  readonly list: CardList;
  /** The ID of the deck that the cards were chosen from, if any. */
  readonly deckId?: string;
  /** Whether course cards are included by default, as they are if the learner selected only course cards. */
  readonly includesCourseCardsByDefault: boolean;
  /** `outcome` is `null` if the learner didn't export anything. */
  readonly onClose: (outcome: CommandOutcome | null) => void;
}

/** Asks which cards to leave out, and saves the export. */
export function ExportDialog(props: ExportDialogProps): VNode | null {
  const { cards, list, deckId = '', includesCourseCardsByDefault, onClose } = props;
  const services = useServices();
  const [includesCourseCards, setIncludesCourseCards] = useState(includesCourseCardsByDefault);
  const [filesInAnki, setFilesInAnki] = useState<readonly string[]>([]);
  const [isSaving, setSaving] = useState(false);
  const uneditedCardsByFile = useUneditedAnkiCards(props);
  if (!uneditedCardsByFile) return null;
  const leftOutIds = new Set(filesInAnki.flatMap((file) => uneditedCardsByFile.get(file) ?? []).map(({ id }) => id));
  const courseCardCount = cards.filter((card) => !('text' in card)).length;
  const cardsToExport = cards.filter((card) => ('text' in card ? !leftOutIds.has(card.id) : includesCourseCards));
  const toggleFile = (file: string): void =>
    setFilesInAnki(filesInAnki.includes(file) ? filesInAnki.filter((name) => name !== file) : [...filesInAnki, file]);
  const save = async (): Promise<void> => {
    setSaving(true);
    const deckNames = findExportDeckNames(list, deckId);
    const outcome = await saveCardExport(services, cardsToExport, list.collection.rows, deckNames);
    if (outcome) onClose(outcome);
    else setSaving(false);
  };
  const emptyLabel = leftOutIds.size > 0 ? 'No new or edited cards' : 'You have no cards of your own';
  return (
    <Dialog title="Export for Anki" isOpen onClose={() => onClose(null)}>
      <p>
        The export contains your cards’ text, tags and images, without the images’ location data. A colleague’s Quorum
        can import it too.
      </p>
      <p>
        <strong>Schedules aren’t exported</strong>, so all cards start as new, and suspended ones only get a tag. To
        keep your progress on another device, use a backup instead.
      </p>
      {uneditedCardsByFile.size > 0 && (
        <fieldset class="stack tight">
          <legend class={styles.question}>
            <strong>Is this going back to Anki?</strong> Notes that came from your collection will be duplicated there.
          </legend>
          {Array.from(uneditedCardsByFile, ([file, { length }]) => (
            <label key={file} class={styles.tick}>
              <input type="checkbox" checked={filesInAnki.includes(file)} onChange={() => toggleFile(file)} />
              <span>
                Yes, leave out {formatCount(length, 'unedited card')} from <bdi>{file}</bdi>
              </span>
            </label>
          ))}
        </fieldset>
      )}
      {courseCardCount > 0 && (
        <label class={styles.tick}>
          <input
            type="checkbox"
            checked={includesCourseCards}
            onChange={() => setIncludesCourseCards(!includesCourseCards)}
          />
          Include {formatCount(courseCardCount, 'course card')}
        </label>
      )}
      <Button variant="go" isDisabled={isSaving || cardsToExport.length === 0} onClick={() => void save()}>
        {cardsToExport.length === 0
          ? emptyLabel
          : `${isSaving ? 'Exporting' : 'Export'} ${formatCount(cardsToExport.length, 'card')}`}
      </Button>
    </Dialog>
  );
}

/** Groups the unedited cards that may have come from Anki by file name. Returns `undefined` while it reads the log. */
function useUneditedAnkiCards({
  cards,
  list,
  onClose,
}: ExportDialogProps): ReadonlyMap<string, readonly StudyCard[]> | undefined {
  const ankiCards = useMemo(
    () =>
      cards.filter((card) => 'writing' in card).filter(({ writing }) => findPossibleAnkiFile(writing, list.imports)),
    [cards],
  );
  const needsLog = ankiCards.length > 0;
  const { value: editedKeys, error } = useProgress(
    async ({ progress }) => (needsLog ? readEditedKeys(progress) : null),
    {
      kinds: ['ownCard'],
      subject: needsLog,
    },
  );
  useEffect(() => {
    if (error && !editedKeys) onClose({ isSuccess: false, message: describeBackupError(error) });
  }, [error]);
  const cardsByFile = useMemo(() => {
    const uneditedCards = ankiCards.filter(({ writing }) => !editedKeys?.has(writing.key));
    return groupBy(uneditedCards, ({ writing }) => findPossibleAnkiFile(writing, list.imports) ?? '');
  }, [editedKeys, ankiCards]);
  return needsLog && !editedKeys ? undefined : cardsByFile;
}
