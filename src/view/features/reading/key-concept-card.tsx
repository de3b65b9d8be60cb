import type { ConceptCard, QuestionSummary } from '#content/compiled.ts';
import { Prose } from '#view/figures/prose.tsx';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { QuestionBanner } from '#view/features/questions/question-banner.tsx';
import styles from './key-concept-card.module.css';

interface KeyConceptCardProps {
  readonly concept: ConceptCard;
  readonly questions: readonly QuestionSummary[];
  /** The heading level for the concept's name. */
  readonly heading: 'h1' | 'h2';
  /**
   * Set at the end of a section, where the card keeps its vertical layout and shows "Key concept" instead of the
   * definition.
   */
  readonly isAtSectionEnd?: boolean;
}

const summaryFields = [
  ['problem', 'The problem'],
  ['remedy', 'What to do'],
  ['catch', 'The catch'],
] as const;

/**
 * A key concept's card, for screen and print. The summary and drawing are left out if the course doesn't provide them.
 */
export function KeyConceptCard({ concept, questions, heading: Heading, isAtSectionEnd }: KeyConceptCardProps) {
  const { name, meaning, drawing, summary } = concept;
  return (
    <article class={styles.card} data-ending={isAtSectionEnd}>
      <div class={styles.words}>
        <div>
          <Heading tabIndex={-1}>{name}</Heading>
          {isAtSectionEnd ? <p class="quiet">Key concept</p> : <Prose as="p" class="quiet" text={meaning} />}
        </div>
        {summary && (
          <dl>
            {summaryFields.map(([field, label]) => (
              <div key={field}>
                <dt class="kicker">{label}</dt>
                <Prose as="dd" text={summary[field]} />
              </div>
            ))}
          </dl>
        )}
        {questions.map((question) => (
          <QuestionBanner key={question.id} question={question} />
        ))}
      </div>
      {drawing && (
        <div class={styles.picture} data-diagram={isAtSectionEnd ? undefined : 'picture'}>
          <DrawingView drawing={drawing} />
        </div>
      )}
    </article>
  );
}
