import type { VNode } from 'preact';
import { capitalise } from '#base/capitalise.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import type { Task } from '#study/planner/tasks.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import { formatWork, type WorkKind } from '#view/features/day/format-work.ts';
import { getPracticeView } from '#view/features/day/practice-views.ts';
import styles from './returning.module.css';

interface FinishedPiece {
  readonly kind: WorkKind;
  readonly isFailed: boolean;
}

/**
 * Says how much of an open task is already finished. It only counts the work, because a small phone has room for just
 * one more line in each row.
 */
export function FinishedWork({ task, day }: { readonly task: Task; readonly day: DayOverview }): VNode | null {
  const pieces = listFinishedPieces(task, day);
  if (pieces.length === 0) return null;
  const succeeded = formatWork(pieces.filter(({ isFailed }) => !isFailed));
  const failed = formatWork(pieces.filter(({ isFailed }) => isFailed));
  const parts = [succeeded && `finished ${succeeded}`, failed && `didn’t pass ${failed}`];
  return (
    <p class={styles.finished}>
      {!failed && <Icon name="check" />}
      <span>{capitalise(parts.filter(Boolean).join(', '))}</span>
    </p>
  );
}

function listFinishedPieces(task: Task, day: DayOverview): readonly FinishedPiece[] {
  if (task.kind === 'course') {
    return task.finishedSteps.map((step) => ({
      kind: step.kind,
      isFailed: step.kind === 'check' && !step.result.passed,
    }));
  }
  if (task.kind !== 'practice') return [];
  return task.finishedPractice.map((practice) => ({
    kind: practice.kind,
    isFailed: getPracticeView(practice).describeDone(practice, day).failedScore !== undefined,
  }));
}
