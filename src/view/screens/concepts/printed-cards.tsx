import type { ConceptPages, ModuleSummary } from '#content/compiled.ts';
import { QuestionsTable } from '#view/features/questions/questions-table.tsx';
import styles from '#view/features/reading/key-concept-card.module.css';
import { KeyConceptCard } from '#view/features/reading/key-concept-card.tsx';

export interface ConceptsData extends Pick<ConceptPages, 'concepts' | 'questions'> {
  readonly modules: readonly ModuleSummary[];
}

/** A printable handout with every key concept's card and the table of questions. */
export function PrintedCards({ concepts, questions, modules }: ConceptsData) {
  return (
    <div class={styles.sheets}>
      <h1>Key concepts</h1>
      {concepts
        .filter(({ isKey }) => isKey)
        .map((concept) => (
          <div key={concept.id} data-hue={modules.find(({ id }) => id === concept.module)?.hue}>
            <KeyConceptCard
              concept={concept}
              questions={questions.filter(({ id }) => id === concept.question)}
              heading="h2"
            />
          </div>
        ))}
      {questions.length > 0 && <QuestionsTable questions={questions} />}
    </div>
  );
}
