import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { PracticeTask } from '#study/planner/tasks.ts';
import { useServices } from '#device/services/services.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import styles from './returning.module.css';

interface NotTodayButtonProps {
  readonly task: PracticeTask;
  /** On a deadline's last day there's no later day to wait for, so the label doesn't promise one. */
  readonly isLastDay: boolean;
  readonly onTap: () => void;
}

/** Puts off all of the day's practice, which sends it to the back of the queue. */
export function NotTodayButton({ task, isLastDay, onTap }: NotTodayButtonProps): VNode {
  const { progress, clock } = useServices();
  const [error, setError] = useState<StorageError | null>(null);
  const postpone = async (): Promise<void> => {
    onTap();
    // The entry on screen goes last, so that it doesn't stand in the way of the others again.
    const topics = [...task.morePractice, task.practice].map(({ topic }) => topic);
    const events = topics.map((topic) => ({ kind: 'practicePostponed', topic }) as const);
    const result = await progress.append(events, clock.now());
    setError(result.ok ? null : result.error);
  };
  return (
    <>
      {/* The second tap of a double tap would log it all again. */}
      <button type="button" class={styles.notToday} onClick={({ detail }) => detail < 2 && void postpone()}>
        {isLastDay ? 'Skip this' : 'Not today'}
      </button>
      <StorageNotice error={error} onRetry={() => void postpone()} />
    </>
  );
}
