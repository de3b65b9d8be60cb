import { useMemo, useState } from 'preact/hooks';
import { encodeQR } from 'qr';
import { PageSection } from '#view/features/page/settings-page.tsx';
import { SaveSyncCodeButtons } from './save-code-buttons.tsx';
import { encodeSyncCode } from '#optional/sync/services/sync-code.ts';
import type { SyncService } from '#optional/sync/services/sync-service.ts';
import type { Pairing } from '#optional/sync/worker/pairing.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import styles from './sync-screen.module.css';

/**
 * Shows the sync code only on request, because it's a secret. Prompts the learner to save it until they confirm that
 * they have.
 */
export function SyncCodeSection({ sync, pairing }: { readonly sync: SyncService; readonly pairing: Pairing }) {
  const [isDialogOpen, setDialogOpen] = useState(false);
  const { isCodeKept = false } = sync.state.value;
  const code = encodeSyncCode(pairing);
  const confirmSaved = () => {
    sync.confirmCodeSaved();
    setDialogOpen(false);
  };
  return (
    <PageSection title="Your code">
      <Sheet tone={isCodeKept ? 'plain' : 'wash'}>
        <p>
          {!isCodeKept && <b>Save the code in your password manager. </b>}
          It adds another device, and it’s your recovery key: if you lose all your devices, nothing else can decrypt
          your progress.
        </p>
        <Button variant={isCodeKept ? 'plain' : 'go'} onClick={() => setDialogOpen(true)}>
          Show code
        </Button>
      </Sheet>
      <Dialog
        title="Your code"
        isOpen={isDialogOpen}
        onClose={() => setDialogOpen(false)}
        actions={
          <>
            <SaveSyncCodeButtons pairing={pairing} />
            {!isCodeKept && (
              <Button variant="go" onClick={confirmSaved}>
                I’ve saved it
              </Button>
            )}
          </>
        }
      >
        <p>Scan it in Quorum on your other device, under Settings, Sync. Anyone who sees it can use your storage.</p>
        <QrCode text={code} />
        <div class="field">
          <textarea
            class={styles.code}
            aria-label="Code"
            readOnly
            rows={2}
            value={code}
            onFocus={(event) => event.currentTarget.select()}
          />
        </div>
      </Dialog>
    </PageSection>
  );
}

/** Renders a QR code as an SVG. It's black on white in every theme, because that's easiest for cameras to read. */
function QrCode({ text }: { readonly text: string }) {
  const rows = useMemo(() => encodeQR(text, 'raw', { ecc: 'low', border: 4 }), [text]);
  const size = rows.length;
  const squarePaths = rows.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')));
  return (
    <svg
      class={styles.qr}
      viewBox={`0 0 ${size} ${size}`}
      role="img"
      aria-label="Sync QR code"
      shape-rendering="crispEdges"
    >
      <rect width={size} height={size} fill="#fff" />
      <path d={squarePaths.join('')} fill="#000" />
    </svg>
  );
}
