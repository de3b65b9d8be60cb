import type { VNode } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { DeckNameField, isDeckNameTooLong } from '#view/features/cards/deck-name-field.tsx';
import { getStoredDeckName, normaliseDeckName } from '#study/progress/decks/deck-naming.ts';
import type { DeckImport } from '#study/progress/decks/imports.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import type { CardsModel } from './cards-model.ts';
import { buildRenameChange } from './import-changes.ts';

interface RenamingProps {
  readonly model: CardsModel;
  readonly imported: DeckImport;
}

interface RenameDialogProps extends RenamingProps {
  readonly name: string;
  readonly onClose: () => void;
}

const NAME_MISSING = 'Enter a name for the deck.';

export function RenameDeckDialog({ model, imported, name, onClose }: RenameDialogProps): VNode {
  // A name that sync brings in while the learner is typing hasn't been seen, so saving must not replace it.
  const [seen] = useState({ imported, name: getStoredDeckName(imported) ?? name });
  const [typed, setTyped] = useState(seen.name);
  const [wasSubmitted, setSubmitted] = useState(false);
  const field = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    field.current?.focus();
    field.current?.select();
  }, []);
  const wanted = normaliseDeckName(typed);
  const change = buildRenameChange(seen.imported, wanted);
  const save = (event: Event): void => {
    event.preventDefault();
    setSubmitted(true);
    if (wanted === '') return announce(NAME_MISSING);
    if (isDeckNameTooLong(wanted)) return;
    onClose();
    if (wanted !== seen.name) void model.apply(change);
  };
  return (
    <Dialog title="Rename deck" isOpen onClose={onClose}>
      <form class="stack loose" onSubmit={save}>
        <DeckNameField value={typed} onInput={setTyped} elementRef={field} />
        {wasSubmitted && wanted === '' && (
          <Notice tone="bad">
            <p>{NAME_MISSING}</p>
          </Notice>
        )}
        <div class="buttons even">
          <Button onClick={onClose}>Cancel</Button>
          <Button variant="go" type="submit" isDisabled={isDeckNameTooLong(wanted)}>
            {change.label}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}

/** Shown only if devices gave the deck different names before they synced. */
export function DeckNameConflictNotice({ model, imported }: RenamingProps): VNode | null {
  const names = [...new Set(imported.names.map(({ name }) => name).toReversed())];
  if (names.length < 2) return null;
  const buttons = names.map((name) => (
    <Button
      key={name}
      isDisabled={model.isWriting.value}
      onClick={() => void model.apply(buildRenameChange(imported, name))}
    >{`Keep “${name}”`}</Button>
  ));
  return (
    <Notice actions={buttons}>
      <p>This deck was given different names on your devices. Which one do you want to keep?</p>
    </Notice>
  );
}
