import type { ComponentChildren } from 'preact';
import { getParagraphPath } from '#view/features/reading/paragraph-path.ts';
import type { StudyCard } from '#study/cards/study-card.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { describeCardReturn } from '#study/planner/return-days.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { MenuDialog } from '#view/ui/controls/menu-dialog.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { useCardDialog } from '#view/features/card-editor/use-card-dialog.tsx';
import type { ReviewModel } from './review-model.ts';

export interface CardActionsProps {
  readonly card: StudyCard;
  readonly model: ReviewModel;
  /** Called after the card has been postponed or suspended, with a message for the learner. */
  readonly onCardRemoved: (message: string) => void;
}

interface CardMenuProps extends CardActionsProps {
  readonly isOpen: boolean;
  readonly onClose: () => void;
}

/** Lets the learner postpone, suspend, edit or report a card. */
export function CardMenu({ isOpen, onClose, ...props }: CardMenuProps) {
  const { bury, suspend, edit, report, dialog } = useCardActions(props);
  return (
    <>
      <MenuDialog
        title="Card options"
        {...{ isOpen, onClose }}
        actions={{ 'Not today': bury, Suspend: suspend, Edit: edit, Report: report }}
      />
      {dialog}
    </>
  );
}

/**
 * Shown below the answer of a card that the learner keeps missing (a leech), because repetition alone hasn't helped.
 */
export function OftenMissedNotice({ onLeave, ...props }: CardActionsProps & { readonly onLeave: () => void }) {
  const { card, model } = props;
  // Only the learner's own cards have `text`, and they have no lesson.
  const lessonPath = 'text' in card ? null : getParagraphPath(card.paragraph, card.module);
  const { suspend, edit, dialog } = useCardActions(props);
  const actions = (
    <>
      <Button onClick={() => void edit()}>Edit</Button>
      <Button onClick={() => void suspend()}>Suspend</Button>
    </>
  );
  return (
    <>
      <Notice actions={actions}>
        You’ve missed this card on {model.getCardRow(card.id)?.missedDays} days.{' '}
        {lessonPath ? (
          <>
            It may help to{' '}
            <a href={href(lessonPath)} onClick={onLeave}>
              go through its section again
            </a>
            .
          </>
        ) : (
          'It may be easier to remember if it asks for less.'
        )}
      </Notice>
      {dialog}
    </>
  );
}

interface CardActions extends Readonly<Record<'bury' | 'suspend' | 'edit', () => Promise<void>>> {
  /** `null` for the learner's own cards, because only course cards can be reported. */
  readonly report: (() => void) | null;
  /** The edit or report dialog, which the caller must render. */
  readonly dialog: ComponentChildren;
}

function useCardActions({ card, model, onCardRemoved }: CardActionsProps): CardActions {
  const services = useServices();
  const { open, dialog } = useCardDialog((message) => {
    announce(message);
    void model.reloadOwnCards();
  });
  return {
    bury: async () => {
      if (!(await model.bury())) return;
      const collectionResult = await readCollection(services);
      const returnText = collectionResult.ok && describeCardReturn(collectionResult.value, card.id);
      onCardRemoved(returnText ? `Postponed. It comes back ${returnText}.` : 'Postponed.');
    },
    suspend: async () => {
      const confirmation = model.state.value.question ? 'Card suspended, along with its questions.' : 'Suspended.';
      if (await model.suspend()) onCardRemoved(`${confirmation} You can unsuspend it in Flashcards.`);
    },
    edit: async () => {
      // Read the row from the log, because the model's copy may be stale: while a question's explanation is open, the
      // model only keeps the next card's row up to date.
      const rowResult = await services.progress.row('card', card.id);
      open({ kind: 'edit', card, row: rowResult.ok ? rowResult.value : model.getCardRow(card.id) });
    },
    report: 'text' in card ? null : () => open({ kind: 'report', what: 'card', reported: card }),
    dialog,
  };
}
