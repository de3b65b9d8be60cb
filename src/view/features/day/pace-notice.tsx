import type { VNode } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Collection } from '#study/planner/collection.ts';
import { getDeadlinePace } from '#study/planner/pace.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { moveFocus } from '#view/ui/layout/focus.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { describeShortfall, formatDeadlineOutlook } from './deadline-text.ts';
import styles from './pace-notice.module.css';

type Choice = 'use' | 'keep';

/**
 * Says whether the learner is on track for their deadline. If they're behind, it asks what to do about it, until they
 * choose to keep their minutes for that date.
 */
export function PaceNotice({ collection }: { readonly collection: Collection }): VNode | null {
  const { progress, clock } = useServices();
  const [failure, setFailure] = useState<{ readonly choice: Choice; readonly error: StorageError } | null>(null);
  const status = useRef<HTMLParagraphElement>(null);
  const hasChosen = useRef(false);
  const { minutesPerDay, readyBy, minutesKeptFor } = collection.settings;
  // A choice removes its own button, so the new status takes the focus.
  useLayoutEffect(() => {
    if (hasChosen.current) moveFocus(status.current);
    hasChosen.current = false;
  }, [minutesPerDay, minutesKeptFor]);
  const pace = getDeadlinePace(collection);
  if (pace.kind === 'noDeadline') return null;
  const minutes = 'minutes' in pace ? pace.minutes : undefined;
  const isAsking = minutes !== undefined && minutesKeptFor !== readyBy;
  const needsMoreTime = minutes !== undefined && minutes > minutesPerDay;
  const choose = async (choice: Choice): Promise<void> => {
    hasChosen.current = true;
    const change =
      choice === 'use' && minutes
        ? ({ name: 'minutesPerDay', value: minutes } as const)
        : ({ name: 'minutesKeptFor', value: readyBy } as const);
    const result = await progress.append([{ kind: 'settingChanged', ...change }], clock.now());
    setFailure(result.ok ? null : { choice, error: result.error });
  };
  const settingsUrl = href('/you/settings/#deadline');
  return (
    <section class={styles.pace} aria-label="Your deadline">
      <p ref={status}>
        {minutes !== undefined && <b>{describeShortfall(pace)} </b>}
        <span class="quiet">
          {formatDeadlineOutlook(collection)} {!isAsking && <a href={settingsUrl}>Change the date</a>}
        </span>
      </p>
      {isAsking && (
        <div class={styles.choices}>
          {needsMoreTime && <Button onClick={() => void choose('use')}>Use {minutes}</Button>}
          <Button href={settingsUrl}>Move the date</Button>
          <Button onClick={() => void choose('keep')}>Keep {needsMoreTime ? minutesPerDay : 'the date'}</Button>
        </div>
      )}
      {failure && <StorageNotice error={failure.error} onRetry={() => void choose(failure.choice)} />}
    </section>
  );
}
