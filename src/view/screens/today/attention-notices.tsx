/**
 * Notices about problems that only the learner can resolve. They're at the top of Today, so they're part of the first
 * render to avoid a layout shift.
 */
import { useEffect, useRef, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { syncNeedsAttention, needsNewToken, parseSyncStatus, useSync } from '#optional/sync/screens/sync-entry.ts';
import { readWebStorage } from '#device/services/browser/web-storage.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import styles from './returning.module.css';

const loadConflictsDialog = async () => (await import('./conflicts-dialog.tsx')).ConflictsDialog;

export function AttentionNotices({ conflictCount }: { readonly conflictCount: number }) {
  const [isDialogOpen, setDialogOpen] = useState(false);
  if (isDialogOpen && conflictCount === 0) setDialogOpen(false);
  return (
    <>
      {useServices().sync.isOn() && <SyncProblemNotice />}
      {conflictCount > 0 && (
        <Notice>
          <div class={styles.needed}>
            <p>{formatCount(conflictCount, 'item has', 'items have')} conflicting edits.</p>
            <Button onClick={() => setDialogOpen(true)}>Choose</Button>
          </div>
        </Notice>
      )}
      {isDialogOpen && <Deferred load={loadConflictsDialog} props={{ onClose: () => setDialogOpen(false) }} />}
    </>
  );
}

function SyncProblemNotice() {
  // Until the sync service has loaded, use the status that it last stored.
  const status = useSync()?.state.value ?? parseSyncStatus(readWebStorage('localStorage', 'syncStatus'));
  const needsToken = needsNewToken(status.failed);
  const cause = needsToken
    ? 'Sync has stopped: your storage provider rejected the token.'
    : 'Sync needs your attention.';
  const message = syncNeedsAttention(status) ? cause : null;
  // Only announce a message that appears or changes after the first render.
  const initialMessageRef = useRef(message);
  useEffect(() => {
    if (message !== null && message !== initialMessageRef.current) announce(message);
  }, [message]);
  return (
    message && (
      <Notice tone="bad">
        <div class={styles.needed}>
          <p>{message}</p>
          <Button href={href(needsToken ? '/you/sync/#change' : '/you/sync/')}>
            {needsToken ? 'Renew it' : 'See why'}
          </Button>
        </div>
      </Notice>
    )
  );
}
