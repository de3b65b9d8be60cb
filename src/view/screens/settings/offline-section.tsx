import { useEffect, useState } from 'preact/hooks';
import { MissingPart } from '#view/features/page/download-failure.tsx';
import { Part } from '#view/features/page/progress-tab-page.tsx';
import { offlineError } from '#device/services/updates/offline-error.ts';
import { type OfflineReadiness, watchOfflineReadiness } from '#device/services/updates/offline-readiness.ts';
import { refusedFile } from '#device/services/updates/refused-file.ts';
import { Notice } from '#view/ui/layout/notice.tsx';

/** The service worker answers late, and its answer changes while it downloads, so this part comes last on the page. */
export function OfflinePart() {
  return (
    <Part title="Offline use">
      <RefusedFileNotice />
      <OfflineUse />
    </Part>
  );
}

const NOT_READY = 'This device isn’t ready for offline use';

const reasons: Readonly<Record<Exclude<OfflineReadiness, 'ready'>, string>> = {
  downloading: ' yet, because Quorum is still downloading some of its files.',
  incomplete: ', because some of Quorum’s files are missing. ',
  'no-worker': ', because Quorum’s files haven’t been saved on it yet. That happens automatically while you’re online.',
  unsupported: ', because this browser doesn’t let Quorum save its files here.',
};

/** Says whether the app would work without a network. */
function OfflineUse() {
  const [readiness, setReadiness] = useState<OfflineReadiness | null>(null);
  useEffect(() => watchOfflineReadiness(setReadiness), []);
  if (readiness === null) return null;
  if (readiness === 'ready') return <p>This device is ready for offline use.</p>;
  const reason = offlineError.value?.kind === 'unsupported' ? 'unsupported' : readiness;
  return (
    <p>
      <strong>{NOT_READY}</strong>
      {reasons[reason]}
      {reason === 'incomplete' && (
        <MissingPart offlineWords="Open Quorum while you’re online to download them again." />
      )}
    </p>
  );
}

/**
 * Explains why this device gets no new versions, if something between it and the server changes the files of the app.
 */
function RefusedFileNotice() {
  const [file, setFile] = useState<string | null>(null);
  useEffect(() => void refusedFile().then(setFile), []);
  if (file === null) return null;
  return (
    <Notice tone="bad">
      <p>
        New versions of Quorum can’t be saved on this device, because <code>{file}</code> was modified in transit.
        Quorum still works while you’re online, and your progress is safe.
      </p>
      <p>
        Some company networks, VPNs and browser extensions change files, so try another network or another browser. If
        you run this site, disable anything that rewrites or bundles its scripts and styles.
      </p>
    </Notice>
  );
}
