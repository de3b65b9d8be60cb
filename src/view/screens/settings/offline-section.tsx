import { useEffect, useState } from 'preact/hooks';
import { DownloadFailureText } from '#view/features/page/download-failure.tsx';
import { PageSection } from '#view/features/page/progress-tab-page.tsx';
import { offlineError } from '#device/services/updates/offline-error.ts';
import { type OfflineReadiness, watchOfflineReadiness } from '#device/services/updates/offline-readiness.ts';
import { findRefusedFile } from '#device/services/updates/refused-file.ts';
import { Notice } from '#view/ui/layout/notice.tsx';

/** The service worker answers late, and its answer changes while it downloads, so this part comes last on the page. */
export function OfflineSection() {
  return (
    <PageSection title="Offline use">
      <RefusedFileNotice />
      <OfflineUse />
    </PageSection>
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
        <DownloadFailureText offlineWords="Open Quorum while you’re online to download them again." />
      )}
    </p>
  );
}

/**
 * Explains why this device gets no new versions, if something between it and the server changes the files of the app.
 */
function RefusedFileNotice() {
  const [file, setFile] = useState<string | null>(null);
  useEffect(() => void findRefusedFile().then(setFile), []);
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
