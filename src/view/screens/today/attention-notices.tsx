/** What only the learner can settle. It stands at the top of Today, so it comes with the first render and moves nothing. */
import { useEffect, useRef, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { syncNeedsAttention, needsNewToken, parseSyncStatus, useSync } from '#view/features/sync/sync-entry.ts';
import { readWebStorage } from '#device/services/device/web-storage.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import styles from './returning.module.css';

const loadChoicesDialog = async () => (await import('./conflicts-dialog.tsx')).ConflictsDialog;

export function AttentionNotices({ openChoices }: { readonly openChoices: number }) {
  const [isChoosing, setChoosing] = useState(false);
  if (isChoosing && openChoices === 0) setChoosing(false);
  return (
    <>
      {useServices().sync.isOn() && <SyncStopped />}
      {openChoices > 0 && (
        <Notice>
          <div class={styles.needed}>
            <p>{formatCount(openChoices, 'item has', 'items have')} conflicting edits.</p>
            <Button onClick={() => setChoosing(true)}>Choose</Button>
          </div>
        </Notice>
      )}
      {isChoosing && <Deferred load={loadChoicesDialog} props={{ onClose: () => setChoosing(false) }} />}
    </>
  );
}

function SyncStopped() {
  const status = useSync()?.state.value ?? parseSyncStatus(readWebStorage('localStorage', 'syncStatus'));
  const needsToken = needsNewToken(status.failed);
  const cause = needsToken
    ? 'Sync has stopped: your storage provider rejected the token.'
    : 'Sync needs your attention.';
  const words = syncNeedsAttention(status) ? cause : null;
  const atFirst = useRef(words);
  useEffect(() => {
    if (words !== null && words !== atFirst.current) announce(words);
  }, [words]);
  return (
    words && (
      <Notice tone="bad">
        <div class={styles.needed}>
          <p>{words}</p>
          <Button href={href(needsToken ? '/you/sync/#change' : '/you/sync/')}>
            {needsToken ? 'Renew it' : 'See why'}
          </Button>
        </div>
      </Notice>
    )
  );
}
