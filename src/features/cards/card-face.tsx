import { Prose } from '#figures/prose.tsx';
import type { Card } from '#content/card.ts';
import { hiddenBlank } from '#ui/text/markup.tsx';
import styles from './card-face.module.css';

interface CardFaceProps {
  readonly card: Pick<Card, 'prompt' | 'answer' | 'note'>;
  readonly isShown: boolean;
}

/** Shows a card's prompt and, once `isShown`, its answer. In a cloze card, the answer fills the blank. */
export function CardFace({ card: { prompt, answer, note }, isShown }: CardFaceProps) {
  return (
    <div class={`stack ${styles.face}`}>
      <p class={styles.prompt}>{isShown ? <Prose text={prompt} /> : <Prose text={prompt} blank={hiddenBlank} />}</p>
      {isShown && (answer !== undefined || note !== undefined) && (
        <>
          <hr />
          {answer !== undefined && <Prose as="p" class={styles.answer} text={answer} />}
          {note !== undefined && <Prose as="p" class="quiet" text={note} />}
        </>
      )}
    </div>
  );
}
