import { useEffect, useMemo, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { getOwnCardKey } from '#content/own-cards/own-card-id.ts';
import type { DeckImport } from '#study/progress/decks/imports.ts';
import type { CardList } from '#device/services/cards/card-list.ts';
import { readEditedKeys } from '#device/services/cards/edited-texts.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import type { CardChange } from './card-changes.ts';
import { listImportCards, splitImportByFile, buildRemovalChange, buildSplitChange } from './import-changes.ts';
import { getImportDeckName } from './named-decks.ts';

interface ImportDialogProps {
  readonly chosen: DeckImport;
  readonly list: CardList;
  readonly onApply: (change: CardChange) => void;
  readonly onClose: () => void;
}

export function RemoveDeckDialog({ chosen, list, onApply, onClose }: ImportDialogProps) {
  const { progress } = useServices();
  const removal = useMemo(() => buildRemovalChange(chosen, list), [chosen]);
  const [edited, setEdited] = useState<ReadonlySet<string> | 'unknown'>();
  useEffect(() => void readEditedKeys(progress).then((read) => setEdited(read.ok ? read.value : 'unknown')), []);
  if (edited === undefined) return null;
  const { deleted, sharedCount } = removal;
  const reviewed = deleted.filter(({ card }) => list.collection.rows.get(card.id)?.memory).length;
  const edits = edited === 'unknown' ? '' : editWords(deleted.filter(({ card }) => edited.has(getOwnCardKey(card.id))));
  const sentences = [
    deleted.length === 0 && 'No cards will be deleted.',
    deleted.length > 0 &&
      `This deletes ${formatCount(deleted.length, 'card')}, of which ${reviewWords(reviewed)}${edits}.`,
    sharedCount > 0 &&
      `${formatCount(sharedCount, 'card stays', 'cards stay')}, because another import has ${sharedCount === 1 ? 'it' : 'them'} too.`,
    deleted.length > 0 && 'If you import the file again, its cards return with their schedules and your edits.',
  ];
  return (
    <Dialog
      title={`Remove “${getImportDeckName(chosen, list)}”?`}
      isOpen
      onClose={onClose}
      actions={<Actions change={removal} {...{ onApply, onClose }} />}
    >
      <p>{sentences.filter(Boolean).join(' ')}</p>
    </Dialog>
  );
}

const reviewWords = (count: number): string => `you’ve reviewed ${count === 0 ? 'none' : count}`;
const editWords = ({ length }: readonly unknown[]): string => ` and edited ${length === 0 ? 'none' : length}`;

export function SplitDeckDialog({ chosen, list, onApply, onClose }: ImportDialogProps) {
  const parts = useMemo(() => splitImportByFile(chosen, list), [chosen]);
  return (
    <Dialog
      title={`Split “${getImportDeckName(chosen, list)}”?`}
      isOpen
      onClose={onClose}
      actions={<Actions change={buildSplitChange(chosen, list)} {...{ onApply, onClose }} />}
    >
      <p>These files share a deck because they have the same name. Splitting gives each file its own deck.</p>
      <ul class="stack tight">
        {parts.map((part) => (
          <li key={part.id}>
            {part.label} <span class="quiet">· {formatCount(listImportCards(part, list).length, 'card')}</span>
          </li>
        ))}
      </ul>
    </Dialog>
  );
}

type ActionsProps = Pick<ImportDialogProps, 'onApply' | 'onClose'> & { readonly change: CardChange };

const Actions = ({ change, onApply, onClose }: ActionsProps) => (
  <>
    <Button onClick={onClose}>Cancel</Button>
    <Button variant="go" onClick={() => onApply(change)}>
      {change.label}
    </Button>
  </>
);
