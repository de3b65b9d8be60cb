import { useEffect, useRef, useState } from 'preact/hooks';
import type { DeckCard, ModuleSummary } from '#content/compiled.ts';
import { Button } from '#ui/controls/button.tsx';
import { Foot } from '#ui/layout/foot.tsx';
import { CardFace } from '#features/cards/card-face.tsx';
import type { ReviewModel } from './review-model.ts';
import styles from './review-screen.module.css';

interface PractiseAheadProps {
  readonly cards: readonly DeckCard[];
  readonly model: ReviewModel;
  /** They give each card the colour of its module. */
  readonly modules: readonly ModuleSummary[];
  readonly onEnd: () => void;
}

/** Asks cards that are not due yet, in the order in which they are due. Nothing is graded, so no due day changes. */
export function PractiseAhead({ cards, model, modules, onEnd }: PractiseAheadProps) {
  const [at, setAt] = useState(0);
  const [isShown, setShown] = useState(false);
  const question = useRef<HTMLDivElement>(null);
  useEffect(() => question.current?.focus(), [at, isShown]);
  const card = cards[at];
  if (!card) return null;
  const isLast = at === cards.length - 1;
  const goOn = () => {
    setShown(false);
    setAt(at + 1);
  };
  return (
    <div class="page" data-hue={modules.find(({ id }) => id === card.module)?.hue}>
      <div class={`stack roomy ${styles.question}`} ref={question} tabIndex={-1} role="group" aria-label="Card">
        <p class="kicker">
          Practising ahead · {at + 1} of {cards.length}
        </p>
        <CardFace card={model.wordsOf(card)} isShown={isShown} />
      </div>
      <Foot hint="Nothing here is graded.">
        {!isShown && (
          <Button variant="go" onClick={() => setShown(true)}>
            Show answer
          </Button>
        )}
        {isShown && !isLast && (
          <Button variant="go" onClick={goOn}>
            Next
          </Button>
        )}
        <Button onClick={onEnd}>Stop</Button>
      </Foot>
    </div>
  );
}
