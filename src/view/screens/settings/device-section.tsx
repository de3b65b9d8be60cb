import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { formatList } from '#base/format-list.ts';
import { DownloadFailureText } from '#view/features/page/download-failure.tsx';
import { PageSection } from '#view/features/page/settings-page.tsx';
import { useOfflineReadiness } from '#view/features/saving/use-offline-readiness.ts';
import { offlineError } from '#device/services/updates/offline-error.ts';
import type { OfflineReadiness } from '#device/services/updates/offline-readiness.ts';
import type { OptionalPart } from '#device/services/updates/optional-parts.ts';
import { findRefusedFile } from '#device/services/updates/refused-file.ts';
import { readFirstPaint } from '#device/services/browser/first-paint.ts';
import { useServices } from '#device/services/services.ts';
import { InstallSteps } from '#view/features/saving/install-steps.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { Icon, type IconName } from '#view/ui/styles/icon.tsx';
import styles from './device-section.module.css';

/**
 * Says whether the app is ready for offline use and installed. The service worker responds late, and its status changes
 * while it downloads, so every status takes one row, with any details folded away.
 */
export function DeviceSection(): VNode {
  return (
    <PageSection title="Offline use">
      <div class={`box lines ${styles.statuses}`}>
        <OfflineStatus />
        <InstallStatus />
      </div>
      <RefusedFileNotice />
    </PageSection>
  );
}

const StatusLabel = ({ icon, children }: { readonly icon: IconName; readonly children: string }): VNode => (
  <span class={styles.status} data-icon={icon}>
    <Icon name={icon} />
    {children}
  </span>
);

function InstallStatus(): VNode {
  const installState = useServices().device.install.value;
  // The steps aren't rendered until the row is first opened. Until then, this is `null`.
  const [hasProgress, setHasProgress] = useState<boolean | null>(null);
  if (installState === 'installed') return <StatusLabel icon="check">Quorum is installed</StatusLabel>;
  // Other browsers don't tell a tab whether the app is installed as well.
  const isKnown = installState === 'prompt' || installState === 'needsHttps';
  const summary = (
    <>
      <StatusLabel icon="down">Install Quorum</StatusLabel>{' '}
      <span class="quiet">{isKnown ? 'not installed' : 'in a browser tab'}</span>
    </>
  );
  return (
    <Disclosure summary={summary} onToggle={() => setHasProgress(readFirstPaint().isReturning === true)}>
      {hasProgress !== null && <InstallSteps hasProgress={hasProgress} />}
    </Disclosure>
  );
}

const notReadyReasons: Readonly<Record<Exclude<OfflineReadiness, 'ready'>, string>> = {
  downloading: 'Quorum is still downloading some of its files.',
  incomplete: 'Some of Quorum’s files are missing. ',
  'no-worker': 'Quorum’s files haven’t been saved on this device yet. That happens automatically while you’re online.',
  unsupported: 'This browser doesn’t let Quorum save its files here.',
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
function OfflineStatus(): VNode {
  const status = useOfflineReadiness();
  if (status === null) return <StatusLabel icon="clock">Checking the files…</StatusLabel>;
  const { readiness, missingParts } = status;
  if (missingParts) {
    return (
      <Disclosure summary={<StatusLabel icon="cross">Partly ready for offline use</StatusLabel>}>
        <p>
          Quorum couldn’t download {formatList(missingParts.map((part) => partNames[part]))}. The rest works offline.{' '}
          <DownloadFailureText offlineMessage={RETRY_MESSAGE} />
        </p>
      </Disclosure>
    );
  }
  if (readiness === 'ready') return <StatusLabel icon="check">Ready for offline use</StatusLabel>;
  const reason = offlineError.value?.kind === 'unsupported' ? 'unsupported' : readiness;
  const icon = reason === 'downloading' || reason === 'no-worker' ? 'clock' : 'cross';
  return (
    <Disclosure summary={<StatusLabel icon={icon}>Not ready for offline use</StatusLabel>}>
      <p>
        {notReadyReasons[reason]}
        {reason === 'incomplete' && (
          <DownloadFailureText offlineMessage="Open Quorum while you’re online to download them again." />
        )}
      </p>
    </Disclosure>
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
