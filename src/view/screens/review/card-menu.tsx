import type { ComponentChildren } from 'preact';
import { getParagraphPath } from '#view/features/reading/paragraph-path.ts';
import type { StudyCard } from '#device/services/cards/study-card.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { describeCardReturn } from '#study/planner/return-days.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { MenuDialog } from '#view/ui/controls/menu-dialog.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { useCardDialog } from '#view/features/cards/use-card-dialog.tsx';
import type { ReviewModel } from './review-model.ts';

export interface CardActionsProps {
  readonly card: StudyCard;
  readonly model: ReviewModel;
  /** Called when the card has left the review, with the words that tell the learner so. */
  readonly onSetAside: (words: string) => void;
}

interface CardMenuProps extends CardActionsProps {
  readonly isOpen: boolean;
  readonly onClose: () => void;
}

/** Lets the learner postpone a card, take it out of the reviews, edit it or report it. */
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

/** Stands below the answer of a card that keeps being missed, because asking it again has not helped. */
export function OftenMissedNotice({ onLeave, ...props }: CardActionsProps & { readonly onLeave: () => void }) {
  const { card, model } = props;
  const lesson = 'text' in card ? null : getParagraphPath(card.paragraph, card.module);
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
        You’ve missed this card on {model.rowOf(card.id)?.missedDays} days.{' '}
        {lesson ? (
          <>
            It may help to{' '}
            <a href={href(lesson)} onClick={onLeave}>
              go through its lesson again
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
  /** Only a card of the course can be reported. */
  readonly report: (() => void) | null;
  readonly dialog: ComponentChildren;
}

function useCardActions({ card, model, onSetAside }: CardActionsProps): CardActions {
  const services = useServices();
  const { open, dialog } = useCardDialog((words) => {
    announce(words);
    void model.refresh();
  });
  return {
    bury: async () => {
      if (!(await model.bury())) return;
      const collection = await readCollection(services);
      const when = collection.ok && describeCardReturn(collection.value, card.id);
      onSetAside(when ? `Postponed. It comes back ${when}.` : 'Postponed.');
    },
    suspend: async () => {
      const what = model.state.value.question ? 'Card suspended, along with its questions.' : 'Suspended.';
      if (await model.suspend()) onSetAside(`${what} You can unsuspend it in Flashcards.`);
    },
    edit: async () => {
      // While a question's explanation is open, the model only follows the next card's row.
      const read = await services.progress.row('card', card.id);
      open({ kind: 'edit', card, row: read.ok ? read.value : model.rowOf(card.id) });
    },
    report: 'text' in card ? null : () => open({ kind: 'report', what: 'card', reported: card }),
    dialog,
  };
}
