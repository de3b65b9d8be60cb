import { useLayoutEffect, useState } from 'preact/hooks';
import { PageSection } from '#view/features/page/settings-page.tsx';
import { LeaveSyncWarning } from './leave-sync-warning.tsx';
import { useServices } from '#device/services/services.ts';
import { getRemoteWebUrl } from '#optional/sync/services/access-fields.ts';
import type { SyncService } from '#optional/sync/services/sync-service.ts';
import type { Pairing } from '#optional/sync/worker/pairing.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { ConfirmDialog } from '#view/ui/controls/confirm-dialog.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import { JoinForm } from './join-form.tsx';
import { AccessForm } from './access-form.tsx';
import styles from './sync-screen.module.css';

interface ConnectionSectionProps {
  readonly sync: SyncService;
  readonly pairing: Pairing;
  readonly onDisconnected: () => void;
}

/** Shows where this device syncs to, with buttons to change the connection or turn sync off. */
export function ConnectionSection({ sync, pairing, onDisconnected }: ConnectionSectionProps) {
  const { navigation } = useServices();
  const [openDialog, setOpenDialog] = useState<'change' | 'join' | 'off' | null>(null);
  // The Today screen links to `#change` when the token has been rejected.
  useLayoutEffect(() => {
    if (navigation.currentUrl().fragment === 'change' && sync.state.value.failed) setOpenDialog('change');
  }, []);
  const close = () => setOpenDialog(null);
  const credentialName = pairing.access.kind === 's3' ? 'access key' : 'token';
  const onConnected = () => {
    close();
    announce('The connection works, and Quorum is syncing.');
  };
  const turnOffSync = () => {
    void sync.disconnect();
    onDisconnected();
  };
  return (
    <PageSection title="Storage">
      <Sheet>
        <p class={styles.long}>{getRemoteWebUrl(pairing.access)}</p>
        <div class="ways">
          <Button onClick={() => setOpenDialog('change')}>Change {credentialName} or URL</Button>
          <Button onClick={() => setOpenDialog('join')}>Enter another code</Button>
          <Button onClick={() => setOpenDialog('off')}>Turn off sync…</Button>
        </div>
      </Sheet>
      <Dialog title={`Change ${credentialName} or URL`} isOpen={openDialog === 'change'} onClose={close}>
        <p>
          This gives you a new code. Enter it on your other devices, and save it in place of the old one. If another
          device already has the new {credentialName}, choose “Enter another code” instead.
        </p>
        <AccessForm sync={sync} existingPairing={pairing} onConnected={onConnected} />
      </Dialog>
      <Dialog title="Enter another code" isOpen={openDialog === 'join'} onClose={close}>
        <p>The new code replaces the one on this device.</p>
        <LeaveSyncWarning />
        <JoinForm sync={sync} onConnected={onConnected} />
      </Dialog>
      {openDialog === 'off' && (
        <ConfirmDialog title="Turn off sync?" action="Turn off" onConfirm={turnOffSync} onClose={close}>
          <p>This device forgets the {credentialName} and the encryption key, and keeps your progress.</p>
          <LeaveSyncWarning />
        </ConfirmDialog>
      )}
    </PageSection>
  );
}
