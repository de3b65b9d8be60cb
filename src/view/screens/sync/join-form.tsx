import { useId, useState } from 'preact/hooks';
import type { CommandOutcome } from '#view/features/backup/outcome-notice.tsx';
import { DownloadFailureText } from '#view/features/page/download-failure.tsx';
import { decodeSyncCode } from '#device/services/sync/sync-code.ts';
import { getRemoteWebUrl } from '#device/services/sync/access-fields.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { CollapsibleCorsSettings } from './instructions.tsx';
import { AccessForm } from './access-form.tsx';
import { syncCodeErrorMessages } from '#view/features/sync/sync-error-messages.ts';
import { FormErrorNotice } from './form-error-notice.tsx';
import styles from './sync-screen.module.css';
import { type SyncConnectProps, useSyncConnect } from './use-sync-connect.ts';

const loadScanner = async () => (await import('./qr-scanner.tsx')).QrScanner;
const missingScanner = (
  <p>
    <DownloadFailureText offlineWords="The scanner hasn’t been downloaded yet. Go online and reload the page, or paste the code instead." />
  </p>
);

/** A code that was kept for long may name a token that has expired, or an old address, while its key is still good. */
const outdated: ReadonlySet<string> = new Set(['bad-token', 'forbidden', 'not-found', 'moved', 'unreachable']);

/** Joins with a code that is scanned or pasted. The learner sees where it leads before anything is sent there. */
export function JoinForm(props: SyncConnectProps) {
  const id = useId();
  const [text, setText] = useState('');
  const [isScanning, setScanning] = useState(false);
  const [refusal, setRefusal] = useState<CommandOutcome | null>(null);
  const { isBusy, failure, connect } = useSyncConnect(props);
  const read = decodeSyncCode(text);
  const enter = (code: string) => {
    setText(code);
    setRefusal(null);
  };
  const onScanned = (code: string) => {
    const scanned = decodeSyncCode(code);
    enter(code);
    setScanning(false);
    if (scanned.ok) announce(`Code scanned. Choose Join to sync with ${getRemoteWebUrl(scanned.value.access)}.`);
    else setRefusal({ isGood: false, words: syncCodeErrorMessages[scanned.error] });
  };
  const join = (event: Event) => {
    event.preventDefault();
    if (read.ok) void connect(read.value, { isCodeKept: true, hasWorked: true });
    else setRefusal({ isGood: false, words: syncCodeErrorMessages[read.error] });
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
            value={text}
            onInput={(event) => enter(event.currentTarget.value)}
          />
        </div>
        {read.ok && (
          <p class={styles.long} id={`${id}-place`}>
            Your progress will be synced with <b>{getRemoteWebUrl(read.value.access)}</b>. Everything on this device is
            kept.
          </p>
        )}
        <Button
          type="submit"
          variant={read.ok ? 'go' : 'plain'}
          isDisabled={isBusy}
          describedBy={read.ok ? `${id}-place` : undefined}
        >
          {isBusy ? 'Testing the connection…' : 'Join'}
        </Button>
        <FormErrorNotice outcome={refusal ?? failure} />
      </form>
      {failure?.problem.kind === 'no-cors' && <CollapsibleCorsSettings kind={failure.pairing.access.kind} />}
      {failure && outdated.has(failure.problem.kind) && (
        <>
          <p>The code also contains the key to your progress, so you can correct the rest here and still join.</p>
          <AccessForm {...props} earlier={failure.pairing} />
        </>
      )}
      <Dialog title="Scan code" isOpen={isScanning} onClose={() => setScanning(false)}>
        <Deferred load={loadScanner} props={{ onScanned }} ifMissing={missingScanner}>
          <p class="quiet">Loading the scanner…</p>
        </Deferred>
      </Dialog>
    </>
  );
}
