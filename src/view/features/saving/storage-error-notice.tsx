import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import type { StorageError } from '#device/storage/progress-store.ts';
import { useServices } from '#device/services/services.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { isEdgeCovered } from '#view/ui/layout/is-covered.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { describeStorageError } from './describe-storage-error.ts';
import styles from './storage-error-notice.module.css';

export interface StorageErrorNoticeProps {
  readonly error: StorageError;
  /** Retries saving the pending answers. */
  readonly onRetry: () => void;
}

/** If its place on the page is out of sight, the notice floats at the top of the window until it's dismissed. */
export function StorageErrorNotice({ error, onRetry }: StorageErrorNoticeProps) {
  const { journal, navigation } = useServices();
  // If storage is denied, the notice already says that everything is lost when the window is closed.
  const wouldReloadLoseAnswers = error.kind !== 'denied' && !journal.survivesReload();
  const warning = wouldReloadLoseAnswers
    ? ' Don’t reload until you’ve freed up some space, or you’ll lose your last answers.'
    : '';
  const message = describeStorageError(error) + warning;
  useEffect(() => announce(message), [message]);
  const needsReload = error.kind === 'newer' && !wouldReloadLoseAnswers;
  const action = (
    <>
      {needsReload ? <Button onClick={navigation.reload}>Reload</Button> : <Button onClick={onRetry}>Try again</Button>}
      {(needsReload || error.kind === 'update-needs-space') && (
        <Button href={href('/you/settings/#backup')}>Go to backups</Button>
      )}
    </>
  );
  const [placement, setPlacement] = useState<'inline' | 'floating' | 'dismissed'>('inline');
  useLayoutEffect(() => {
    if (placement === 'inline' && !isAnyNoticeVisible()) setPlacement('floating');
  }, [error]);
  const isFloating = placement === 'floating';
  return (
    <div class={styles.notice} data-storage-notice={placement}>
      <Notice tone="bad" actions={action} onDismiss={isFloating ? () => setPlacement('dismissed') : undefined}>
        {message}
      </Notice>
    </div>
  );
}

/** A screen can have several notices, as when both an answer and its note have failed. */
const isAnyNoticeVisible = (): boolean =>
  [...document.querySelectorAll('[data-storage-notice]')].some(
    (notice) => !isEdgeCovered(notice, 'top') && !isEdgeCovered(notice, 'bottom'),
  );
