import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { Practice } from '#study/planner/practice-queue.ts';
import { useServices } from '#device/services/services.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import styles from './returning.module.css';

interface NotTodayButtonProps {
  readonly practice: Practice;
  /** On a deadline's last day there's no later day to wait for, so the label doesn't promise one. */
  readonly isLastDay: boolean;
  readonly onTap: () => void;
}

/** Puts off the day's practice, which sends it to the back of the queue. */
export function NotTodayButton({ practice: { topic }, isLastDay, onTap }: NotTodayButtonProps): VNode {
  const { progress, clock } = useServices();
  const [error, setError] = useState<StorageError | null>(null);
  const postpone = async (): Promise<void> => {
    onTap();
    const result = await progress.append([{ kind: 'practicePostponed', topic }], clock.now());
    setError(result.ok ? null : result.error);
  };
  return (
    <>
      {/* The second tap of a double tap would put off the next entry too. */}
      <button type="button" class={styles.notToday} onClick={({ detail }) => detail < 2 && void postpone()}>
        {isLastDay ? 'Skip this' : 'Not today'}
      </button>
      <StorageNotice error={error} onRetry={() => void postpone()} />
    </>
  );
}
