import type { ConceptCard, QuestionSummary } from '#content/compiled.ts';
import { Prose } from '#view/figures/prose.tsx';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { QuestionBanner } from '#view/features/questions/question-banner.tsx';
import styles from './key-concept-card.module.css';

interface KeyCardProps {
  readonly concept: ConceptCard;
  readonly questions: readonly QuestionSummary[];
  /** What the name is on this page. */
  readonly heading: 'h1' | 'h2';
  /** At the end of a section, the card stays upright, and its label takes the place of the definition. */
  readonly isEnding?: boolean;
}

const parts = [
  ['problem', 'The problem'],
  ['remedy', 'What to do'],
  ['catch', 'The catch'],
] as const;

/** The card of a key concept, on a screen and on paper. It shows as much as the course has written. */
export function KeyConceptCard({ concept, questions, heading: Heading, isEnding }: KeyCardProps) {
  const { name, meaning, drawing, summary } = concept;
  return (
    <article class={styles.card} data-ending={isEnding}>
      <div class={styles.words}>
        <div>
          <Heading tabIndex={-1}>{name}</Heading>
          {isEnding ? <p class="quiet">Key concept</p> : <Prose as="p" class="quiet" text={meaning} />}
        </div>
        {summary && (
          <dl>
            {parts.map(([part, label]) => (
              <div key={part}>
                <dt class="kicker">{label}</dt>
                <Prose as="dd" text={summary[part]} />
              </div>
            ))}
          </dl>
        )}
        {questions.map((question) => (
          <QuestionBanner key={question.id} question={question} />
        ))}
      </div>
      {drawing && (
        <div class={styles.picture} data-diagram={isEnding ? undefined : 'picture'}>
          <DrawingView drawing={drawing} />
        </div>
      )}
    </article>
  );
}
