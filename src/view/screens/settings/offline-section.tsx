import { useEffect, useState } from 'preact/hooks';
import { formatList } from '#base/format-list.ts';
import { DownloadFailureText } from '#view/features/page/download-failure.tsx';
import { PageSection } from '#view/features/page/progress-tab-page.tsx';
import { useOfflineReadiness } from '#view/features/saving/use-offline-readiness.ts';
import { offlineError } from '#device/services/updates/offline-error.ts';
import type { OfflineReadiness } from '#device/services/updates/offline-readiness.ts';
import type { OptionalPart } from '#device/services/updates/optional-parts.ts';
import { findRefusedFile } from '#device/services/updates/refused-file.ts';
import { Notice } from '#view/ui/layout/notice.tsx';

/**
 * Shows whether the app is ready for offline use. The service worker responds late, and its status changes while it
 * downloads, so this section comes last on the page, where it can't shift anything else.
 */
export function OfflineSection() {
  return (
    <PageSection title="Offline use">
      <RefusedFileNotice />
      <OfflineStatus />
    </PageSection>
  );
}

const NOT_READY_MESSAGE = 'This device isn’t ready for offline use';

/** Each reason continues the sentence that `NOT_READY_MESSAGE` starts. */
const notReadyReasons: Readonly<Record<Exclude<OfflineReadiness, 'ready'>, string>> = {
  downloading: ' yet, because Quorum is still downloading some of its files.',
  incomplete: ', because some of Quorum’s files are missing. ',
  'no-worker': ', because Quorum’s files haven’t been saved on it yet. That happens automatically while you’re online.',
  unsupported: ', because this browser doesn’t let Quorum save its files here.',
};

const partNames: Readonly<Record<OptionalPart, string>> = {
  deeper: 'some “Go deeper” sections',
  records: 'the recorded runs',
  outages: 'the real outages',
  design: 'the design tool',
  sync: 'sync',
  scanner: 'the QR code scanner',
  formulas: 'the display of formulas',
  ankiPackages: 'the import of Anki packages',
};

const RETRY_MESSAGE =
  'Quorum tries again whenever you open it online. If that doesn’t help, this site or your network may be blocking the download.';

/** Says whether the app would work offline, and if not, why. */
function OfflineStatus() {
  const status = useOfflineReadiness();
  if (status === null) return null;
  const { readiness, missingParts } = status;
  if (missingParts) {
    return (
      <p>
        <strong>Quorum couldn’t download {formatList(missingParts.map((part) => partNames[part]))}.</strong> The rest
        works offline. <DownloadFailureText offlineMessage={RETRY_MESSAGE} />
      </p>
    );
  }
  if (readiness === 'ready') return <p>This device is ready for offline use.</p>;
  const reason = offlineError.value?.kind === 'unsupported' ? 'unsupported' : readiness;
  return (
    <p>
      <strong>{NOT_READY_MESSAGE}</strong>
      {notReadyReasons[reason]}
      {reason === 'incomplete' && (
        <DownloadFailureText offlineMessage="Open Quorum while you’re online to download them again." />
      )}
    </p>
  );
}

/** Explains why this device can't get updates, if something between it and the server is modifying the app's files. */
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
