import type { VNode } from 'preact';
import { findItemBank } from '#study/assessment/assessment.ts';
import type { Attempt, AttemptAnswer } from '#study/assessment/attempt.ts';
import { isCaseAnswer } from '#study/assessment/cases/case-answer.ts';
import { Milestone } from '#view/ui/layout/milestone.tsx';
import type { AttemptModel } from '../attempt-model.ts';
import type { AttemptState } from '../attempt-state.ts';
import { useResultFocus } from '../use-result-focus.ts';
import styles from './result.module.css';

export interface ResultHeaderProps {
  readonly model: AttemptModel;
  readonly attempt: Attempt;
  readonly title: string;
  readonly summary: string;
}

/** The score beside its ring, which has a node for each answer, grouped by key concept. */
export function ResultHeader({ model, attempt, title, summary }: ResultHeaderProps): VNode {
  const { assessment } = model.state.value;
  const getConceptIndex = ({ keyConcept }: AttemptAnswer): number =>
    assessment.concepts.findIndex(({ id }) => id === keyConcept);
  const nodes = attempt.answers
    .filter((answer) => !isCaseAnswer(answer))
    .sort((a, b) => getConceptIndex(a) - getConceptIndex(b))
    .map((answer) => ({ isLit: answer.isRight, hue: findModuleOfAnswer(answer, model.state.value)?.hue }));
  return (
    <div class={styles.header}>
      <Milestone
        ring={{ nodes, centre: { count: String(attempt.result?.right) } }}
        title={title}
        headingRef={useResultFocus(model)}
      >
        {summary}
      </Milestone>
    </div>
  );
}

/** An answer belongs to its key concept's module, even if another module teaches the question. */
function findModuleOfAnswer({ item, keyConcept }: AttemptAnswer, { assessment }: AttemptState) {
  const moduleId = assessment.concepts.find(({ id }) => id === keyConcept)?.module;
  return (assessment.banks.find(({ module }) => module.id === moduleId) ?? findItemBank(item, assessment))?.module;
}
