import { AnsweredRow } from './answered-options.tsx';
import styles from './option-row.module.css';
import type { AnswerOption } from './option-row.tsx';

interface AnsweredStepsProps {
  readonly steps: readonly AnswerOption[];
  /** The step IDs in the order that the learner chose. */
  readonly order: readonly string[];
  /** The step IDs in the correct order. */
  readonly right: readonly string[];
}

/**
 * Shows the steps in the correct order, and says where the learner put the misplaced ones. Those don't get a cross,
 * because this list shows them in their correct position.
 */
export function AnsweredSteps({ steps, order: chosenOrder, right: correctOrder }: AnsweredStepsProps) {
  return (
    <ol class={styles.rows}>
      {correctOrder.map((id, index) => {
        const chosenIndex = chosenOrder.indexOf(id);
        const isCorrect = chosenIndex === index;
        const step = steps.find((candidate) => candidate.id === id);
        return (
          <AnsweredRow
            key={id}
            text={[`${index + 1}. `, step?.text]}
            isRight={isCorrect || undefined}
            note={!isCorrect && `You put it at ${chosenIndex + 1}.`}
            why={step?.why}
          />
        );
      })}
    </ol>
  );
}
