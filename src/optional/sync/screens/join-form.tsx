import { useId, useState } from 'preact/hooks';
import type { CommandOutcome } from '#view/features/backup/outcome-notice.tsx';
import { DownloadFailureText } from '#view/features/page/download-failure.tsx';
import { decodeSyncCode } from '#optional/sync/services/sync-code.ts';
import { getRemoteWebUrl } from '#optional/sync/services/access-fields.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { CollapsibleCorsSettings } from './instructions.tsx';
import { AccessForm } from './access-form.tsx';
import { syncCodeErrorMessages } from './sync-error-messages.ts';
import { FormErrorNotice } from './form-error-notice.tsx';
import styles from './sync-screen.module.css';
import { type SyncConnectProps, useSyncConnect } from './use-sync-connect.ts';

const loadScanner = async () => (await import('./qr-scanner.tsx')).QrScanner;
const scannerUnavailableMessage = (
  <p>
    <DownloadFailureText offlineMessage="The scanner hasn’t been downloaded yet. Go online and reload the page, or paste the code instead." />
  </p>
);

/**
 * The sync problems that suggest an old sync code. Its token may have expired or its URL may have changed, but its
 * encryption key is still valid.
 */
const outdatedCodeProblems: ReadonlySet<string> = new Set([
  'bad-token',
  'forbidden',
  'not-found',
  'moved',
  'unreachable',
]);

/** Joins with a scanned or pasted sync code. The learner sees the storage URL before anything is sent to it. */
export function JoinForm(props: SyncConnectProps) {
  const id = useId();
  const [codeText, setCodeText] = useState('');
  const [isScanning, setScanning] = useState(false);
  const [codeError, setCodeError] = useState<CommandOutcome | null>(null);
  const { isBusy, failure, connect, confirmDialog, clearFailure } = useSyncConnect(props);
  const decodeResult = decodeSyncCode(codeText);
  const updateCode = (code: string) => {
    setCodeText(code);
    setCodeError(null);
    clearFailure();
  };
  const onScanned = (code: string) => {
    const scanResult = decodeSyncCode(code);
    updateCode(code);
    setScanning(false);
    if (scanResult.ok) {
      announce(`Code scanned. Choose Join to sync with ${getRemoteWebUrl(scanResult.value.access)}.`);
    } else setCodeError({ isSuccess: false, message: syncCodeErrorMessages[scanResult.error] });
  };
  const join = (event: Event) => {
    event.preventDefault();
    if (decodeResult.ok) void connect(decodeResult.value, { isCodeKept: true, hasWorked: true });
    else setCodeError({ isSuccess: false, message: syncCodeErrorMessages[decodeResult.error] });
  };
  return (
    <>
      <form class="stack loose" onSubmit={join}>
        <Button onClick={() => setScanning(true)}>Scan code</Button>
        <div class="field">
          <label for={id}>Or paste the code</label>
          <textarea
            id={id}
            class={styles.code}
            rows={2}
            autoComplete="off"
            autoCapitalize="off"
            spellcheck={false}
            value={codeText}
            onInput={(event) => updateCode(event.currentTarget.value)}
          />
        </div>
        {decodeResult.ok && (
          <p class={styles.long} id={`${id}-place`}>
            Your progress will be synced with <b>{getRemoteWebUrl(decodeResult.value.access)}</b>. Everything on this
            device is kept.
          </p>
        )}
        <Button
          type="submit"
          variant={decodeResult.ok ? 'go' : 'plain'}
          isDisabled={isBusy}
          describedBy={decodeResult.ok ? `${id}-place` : undefined}
        >
          {isBusy ? 'Testing the connection…' : 'Join'}
        </Button>
        <FormErrorNotice outcome={codeError ?? failure} />
      </form>
      {failure?.problem.kind === 'no-cors' && <CollapsibleCorsSettings kind={failure.pairing.access.kind} />}
      {failure && outdatedCodeProblems.has(failure.problem.kind) && (
        <>
          <p>The code also contains the key to your progress, so you can correct the rest here and still join.</p>
          <AccessForm {...props} existingPairing={failure.pairing} />
        </>
      )}
      {confirmDialog}
      <Dialog title="Scan code" isOpen={isScanning} onClose={() => setScanning(false)}>
        <Deferred load={loadScanner} props={{ onScanned }} ifMissing={scannerUnavailableMessage}>
          <p class="quiet">Loading the scanner…</p>
        </Deferred>
      </Dialog>
    </>
  );
}
