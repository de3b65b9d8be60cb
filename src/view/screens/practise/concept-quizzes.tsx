import type { VNode } from 'preact';
import { groupBy } from '#base/group-by.ts';
import type { KeyConceptSummary, ModuleSummary } from '#content/compiled.ts';
import { ITEMS_PER_QUIZ } from '#study/assessment/quiz-size.ts';
import { getConceptTopic } from '#study/progress/course/quiz-history.ts';
import type { QuizStatus } from '#study/progress/course/quiz-status.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { WORD_SEPARATOR } from '#view/ui/text/word-separator.ts';
import { getQuizPath } from '#view/features/modules/quiz-paths.ts';
import { QuizRing, formatQuizStatus } from '#view/features/modules/quiz-status.tsx';
import { RowList } from '#view/features/page/collapsible-row.tsx';
import styles from './checks-screen.module.css';

interface ConceptQuizzesProps {
  /** The key concepts that have a quiz. */
  readonly concepts: readonly KeyConceptSummary[];
  readonly modules: readonly ModuleSummary[];
  readonly getStatus: (topic: string) => QuizStatus | undefined;
}

/** Lists the concepts' quizzes with their latest results, in one box for each module. */
export function ConceptQuizzes({ concepts, modules, getStatus }: ConceptQuizzesProps): VNode {
  const conceptsByModule = groupBy(concepts, ({ module }) => module);
  return (
    <section class="stack">
      <h2 class={styles.heading}>Concept quizzes</h2>
      <div class={styles.quizzes}>
        {[...conceptsByModule].map(([moduleId, moduleConcepts]) => (
          <div key={moduleId} data-hue={modules.find(({ id }) => id === moduleId)?.hue}>
            <RowList>
              {moduleConcepts.map((concept) => (
                <QuizRow key={concept.id} concept={concept} status={getStatus(getConceptTopic(concept.id))} />
              ))}
            </RowList>
          </div>
        ))}
      </div>
    </section>
  );
}

interface QuizRowProps {
  readonly concept: KeyConceptSummary;
  readonly status: QuizStatus | undefined;
}

const QuizRow = ({ concept, status }: QuizRowProps): VNode => (
  <LinkRow href={href(getQuizPath(concept.id))}>
    <span class={styles.quiz}>
      <QuizRing status={status} itemCount={ITEMS_PER_QUIZ} />
      <span>
        {concept.name}
        {WORD_SEPARATOR}
      </span>
      <span class="quiet">{formatQuizStatus(status)}</span>
    </span>
  </LinkRow>
);
