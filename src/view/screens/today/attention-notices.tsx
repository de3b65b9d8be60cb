/**
 * Notices about problems that only the learner can resolve. They're at the top of Today, so they're part of the first
 * render to avoid a layout shift (see `preload-sync-notice.ts`).
 */
import { useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import styles from './returning.module.css';

const loadConflictsDialog = async () => (await import('./conflicts-dialog.tsx')).ConflictsDialog;

export function AttentionNotices({ conflictCount }: { readonly conflictCount: number }) {
  const { sync, optional } = useServices();
  const [isDialogOpen, setDialogOpen] = useState(false);
  if (isDialogOpen && conflictCount === 0) setDialogOpen(false);
  return (
    <>
      {sync.isOn() && <Deferred load={optional.loadSyncProblemNotice} props={{ rowClass: styles.needed }} />}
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
