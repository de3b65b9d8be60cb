import type { ComponentChildren, VNode } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { ExportDialog } from '#view/features/card-export/export-dialog.tsx';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { Footer } from '#view/ui/layout/footer.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { moveFocus } from '#view/ui/layout/focus.ts';
import { listCardChanges } from './card-changes.ts';
import type { CardsModel } from './cards-model.ts';
import styles from './cards-screen.module.css';
import { ChangeButtons } from './change-buttons.tsx';
import { CramButton } from './cram-button.tsx';

interface CardsFooterProps {
  readonly model: CardsModel;
  /** The page's own buttons, which are hidden while the learner is selecting cards. */
  readonly children?: ComponentChildren;
}

/** Shows the outcome of the last change and, while the learner is selecting, the actions for the selected cards. */
export function CardsFooter({ model, children }: CardsFooterProps) {
  const [isDialogOpen, setDialogOpen] = useState(false);
  const isSelecting = model.selectedIds.value !== null;
  return (
    <>
      {(children || isSelecting || model.isWriting.value || model.outcome.value) && (
        <div class={styles.foot}>
          <Footer isOneRow={!isSelecting && !model.outcome.value}>
            <OutcomeNotice model={model} />
            {!isSelecting && children}
            {isSelecting && (
              <div class="buttons even">
                <CramButton model={model} />
                <Button
                  variant="go"
                  isDisabled={model.targetCards.value.length === 0}
                  onClick={() => setDialogOpen(true)}
                >
                  Actions
                </Button>
              </div>
            )}
          </Footer>
        </div>
      )}
      {isDialogOpen && <SelectionDialog model={model} onClose={() => setDialogOpen(false)} />}
    </>
  );
}

/**
 * Shows "Saving…" and then the outcome of a change, without shifting the list. The outcome takes the focus, because the
 * button that was pressed has disappeared.
 */
function OutcomeNotice({ model }: { readonly model: CardsModel }) {
  const outcome = model.outcome.value;
  const messageRef = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => moveFocus(messageRef.current), [outcome]);
  if (model.isWriting.value) return model.error.value ? null : <Notice>Saving…</Notice>;
  if (outcome === null) return null;
  const { undo, deckPath } = outcome;
  const dismiss = () => {
    document.querySelector<HTMLElement>('main h1')?.focus({ preventScroll: true });
    model.outcome.value = null;
  };
  const openDeckButton = deckPath && <Button href={href(deckPath)}>Open deck</Button>;
  return (
    <Notice onDismiss={dismiss} actions={undo ? <Button onClick={() => void undo()}>Undo</Button> : openDeckButton}>
      <p key={outcome} ref={messageRef} tabIndex={-1}>
        {outcome.message}
      </p>
    </Notice>
  );
}

/** Lists the actions for the selected cards. */
function SelectionDialog({ model, onClose }: { readonly model: CardsModel; readonly onClose: () => void }) {
  const selectedCards = model.targetCards.value;
  const rows = model.list.value?.collection.rows ?? new Map<string, never>();
  const [isExporting, setExporting] = useState(false);
  if (isExporting) return <ExportSelectionDialog {...{ model, onClose }} />;
  return (
    <Dialog title={`${formatCount(selectedCards.length, 'card')} selected`} isOpen onClose={onClose}>
      <ChangeButtons
        changes={listCardChanges(selectedCards, rows)}
        onApply={(change) => {
          onClose();
          void model.apply(change);
        }}
      />
      <Button onClick={() => setExporting(true)}>Export for Anki</Button>
    </Dialog>
  );
}

/** Exports the selected cards or, if the learner isn't selecting, all the cards in the list. */
export function ExportSelectionDialog({
  model,
  onClose,
}: {
  readonly model: CardsModel;
  readonly onClose: () => void;
}): VNode | null {
  const list = model.list.value;
  if (!list) return null;
  const cards = model.targetCards.value.map(({ card }) => card);
  return (
    <ExportDialog
      {...{ cards, list }}
      deckId={model.filter.value.deck || model.filter.value.from}
      includesCourseCardsByDefault={!cards.some((card) => 'text' in card)}
      onClose={(outcome) => {
        onClose();
        if (outcome) model.outcome.value = outcome;
      }}
    />
  );
}
