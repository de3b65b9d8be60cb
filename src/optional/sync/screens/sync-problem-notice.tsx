import { useEffect, useRef } from 'preact/hooks';
import { href } from '#device/services/browser/navigation-service.ts';
import { readWebStorage } from '#device/services/browser/web-storage.ts';
import { needsNewToken, parseSyncStatus, syncNeedsAttention } from '#optional/sync/services/sync-status.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { useSync } from './use-sync.ts';

/**
 * Tells the learner on Today that sync needs their help. It's on the path to the first card, so keep its imports small.
 */
export function SyncProblemNotice({ rowClass }: { readonly rowClass: string | undefined }) {
  // Until the sync service has loaded, use the status that it last stored.
  const status = useSync()?.state.value ?? parseSyncStatus(readWebStorage('localStorage', 'syncStatus'));
  const needsToken = needsNewToken(status.failed);
  const cause = needsToken ? 'Sync has stopped: your token or access key was rejected.' : 'Sync needs your attention.';
  const message = syncNeedsAttention(status) ? cause : null;
  // Only announce a message that appears or changes after the first render.
  const initialMessageRef = useRef(message);
  useEffect(() => {
    if (message !== null && message !== initialMessageRef.current) announce(message);
  }, [message]);
  return (
    message && (
      <Notice tone="bad">
        <div class={rowClass}>
          <p>{message}</p>
          <Button href={href(needsToken ? '/you/sync/#change' : '/you/sync/')}>
            {needsToken ? 'Renew it' : 'See why'}
          </Button>
        </div>
      </Notice>
    )
  );
}
