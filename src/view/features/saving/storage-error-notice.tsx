import { useEffect } from 'preact/hooks';
import type { StorageError } from '#device/storage/progress-store.ts';
import { useServices } from '#device/services/services.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { describeStorageError } from './describe-storage-error.ts';

export interface StorageErrorNoticeProps {
  readonly error: StorageError;
  /** Retries saving the pending answers. */
  readonly onRetry: () => void;
}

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
  return (
    <Notice tone="bad" actions={action}>
      {message}
    </Notice>
  );
}
