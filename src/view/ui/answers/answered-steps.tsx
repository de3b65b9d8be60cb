import { AnsweredRow } from './answered-options.tsx';
import styles from './option-row.module.css';
import type { AnswerOption } from './option-row.tsx';

interface AnsweredStepsProps {
  readonly steps: readonly AnswerOption[];
  /** The order that the learner chose. */
  readonly order: readonly string[];
  readonly right: readonly string[];
}

/**
 * Shows the steps in the right order, and says where the learner had put the misplaced ones. They are not marked with a
 * cross, because this list shows them in the right place.
 */
export function AnsweredSteps({ steps, order, right }: AnsweredStepsProps) {
  return (
    <ol class={styles.rows}>
      {right.map((id, index) => {
        const position = order.indexOf(id);
        const isRight = position === index;
        const step = steps.find((each) => each.id === id);
        return (
          <AnsweredRow
            key={id}
            text={[`${index + 1}. `, step?.text]}
            isRight={isRight || undefined}
            note={!isRight && `You put it at ${position + 1}.`}
            why={step?.why}
          />
        );
      })}
    </ol>
  );
}
