import type { DeckCard } from '#content/compiled.ts';
import { Button } from '#ui/controls/button.tsx';
import { Deferred } from '#ui/layout/deferred.tsx';
import { Disclosure } from '#ui/controls/disclosure.tsx';
import type { ReviewModel } from './review-model.ts';

const loadRewordDialog = async () => (await import('./reword-dialog.tsx')).RewordDialog;

export interface CardMenuProps {
  readonly card: DeckCard;
  readonly model: ReviewModel;
  readonly isRewording: boolean;
  readonly onReword: (isOpen: boolean) => void;
  /** Called when the card has left the review, with the words that tell the learner so. */
  readonly onSetAside: (words: string) => void;
}

/** Lets the learner postpone a card to tomorrow, take it out of the reviews, or reword it. */
export function CardMenu({ card, model, isRewording, onReword, onSetAside }: CardMenuProps) {
  const bury = async () => {
    if (await model.bury()) onSetAside('Postponed until tomorrow.');
  };
  const suspend = async () => {
    if (await model.suspend()) onSetAside('Put away. You can bring it back under You.');
  };
  return (
    <>
      <Disclosure summary="Card options">
        <div class="buttons">
          <Button onClick={() => void bury()}>Not today</Button>
          <Button onClick={() => void suspend()}>Put away</Button>
          <Button onClick={() => onReword(true)}>Reword</Button>
        </div>
      </Disclosure>
      {isRewording && <Deferred load={loadRewordDialog} props={{ card, model, onClose: () => onReword(false) }} />}
    </>
  );
}
