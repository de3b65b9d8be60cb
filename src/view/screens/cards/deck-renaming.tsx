import type { VNode } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { DeckNameField, isDeckNameTooLong } from '#view/features/card-editor/deck-name-field.tsx';
import { getStoredDeckName, normaliseDeckName } from '#study/progress/decks/deck-naming.ts';
import type { DeckImport } from '#study/progress/decks/imports.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import type { CardsModel } from './cards-model.ts';
import { buildRenameChange } from './import-changes.ts';

interface ImportedDeckProps {
  readonly model: CardsModel;
  readonly imported: DeckImport;
}

interface RenameDeckDialogProps extends ImportedDeckProps {
  readonly name: string;
  readonly onClose: () => void;
}

const NAME_MISSING_MESSAGE = 'Enter a name for the deck.';

export function RenameDeckDialog({ model, imported, name, onClose }: RenameDeckDialogProps): VNode {
  // Snapshot the deck when the dialog opens. A rename only replaces the names in the snapshot, so it can't overwrite a
  // name that arrives by sync while the learner is typing.
  const [snapshot] = useState({ imported, name: getStoredDeckName(imported) ?? name });
  const [typedName, setTypedName] = useState(snapshot.name);
  const [wasSubmitted, setSubmitted] = useState(false);
  const inputRef = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    inputRef.current?.focus();
    inputRef.current?.select();
  }, []);
  const newName = normaliseDeckName(typedName);
  const change = buildRenameChange(snapshot.imported, newName);
  const save = (event: Event): void => {
    event.preventDefault();
    setSubmitted(true);
    if (newName === '') return announce(NAME_MISSING_MESSAGE);
    if (isDeckNameTooLong(newName)) return;
    onClose();
    if (newName !== snapshot.name) void model.apply(change);
  };
  return (
    <Dialog title="Rename deck" isOpen onClose={onClose}>
      <form class="stack loose" onSubmit={save}>
        <DeckNameField value={typedName} onInput={setTypedName} elementRef={inputRef} />
        {wasSubmitted && newName === '' && (
          <Notice tone="bad">
            <p>{NAME_MISSING_MESSAGE}</p>
          </Notice>
        )}
        <div class="buttons even">
          <Button onClick={onClose}>Cancel</Button>
          <Button variant="go" type="submit" isDisabled={isDeckNameTooLong(newName)}>
            {change.label}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}

/** Shown only if devices gave the deck different names before they synced. */
export function DeckNameConflictNotice({ model, imported }: ImportedDeckProps): VNode | null {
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
