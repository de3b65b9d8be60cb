import type { StudyCard } from '#services/cards/study-card.ts';
import { Button } from '#ui/controls/button.tsx';
import { Disclosure } from '#ui/controls/disclosure.tsx';
import { announce } from '#ui/layout/live-region.tsx';
import { useCardDialog } from '#features/cards/use-card-dialog.tsx';
import type { ReviewModel } from './review-model.ts';
import styles from './review-screen.module.css';

export interface CardMenuProps {
  readonly card: StudyCard;
  readonly model: ReviewModel;
  /** Called when the card has left the review, with the words that tell the learner so. */
  readonly onSetAside: (words: string) => void;
}

/** Lets the learner postpone a card to tomorrow, take it out of the reviews, edit it or report it. */
export function CardMenu({ card, model, onSetAside }: CardMenuProps) {
  const { open, dialog } = useCardDialog((words) => {
    announce(words);
    void model.refresh();
  });
  const bury = async () => {
    if (await model.bury()) onSetAside('Postponed until tomorrow.');
  };
  const suspend = async () => {
    if (await model.suspend()) onSetAside('Put away. You can bring it back from the Cards screen.');
  };
  return (
    <>
      <Disclosure summary={<span class={`quiet ${styles.options}`}>Card options</span>}>
        <div class="buttons">
          <Button onClick={() => void bury()}>Not today</Button>
          <Button onClick={() => void suspend()}>Put away</Button>
          <Button onClick={() => open({ kind: 'edit', card, row: model.rowOf(card.id) })}>Edit</Button>
          {!('text' in card) && (
            <Button onClick={() => open({ kind: 'report', what: 'card', reported: card })}>Report</Button>
          )}
        </div>
      </Disclosure>
      {dialog}
    </>
  );
}
