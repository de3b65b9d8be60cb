import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { formatEventCount } from '#view/features/backup/backup-messages.ts';
import { PageSection } from '#view/features/page/settings-page.tsx';
import { ServerMessage } from './server-message.tsx';
import { formatLastSync } from './sync-status-text.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import type { SyncService, SyncState } from '#optional/sync/services/sync-service.ts';
import type { RemoteAccess } from '#optional/sync/worker/pairing.ts';
import { isUnconfirmedFailure } from '#optional/sync/services/sync-status.ts';
import { ProgressBar } from '#view/ui/charts/progress-bar.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { CollapsibleCorsSettings } from './instructions.tsx';
import { describeSyncFailure, describeOversizedImages, syncFileIssueMessages } from './sync-error-messages.ts';
import { TooLargeImagesNotice } from './too-large-images-notice.tsx';
import styles from './sync-screen.module.css';

interface SyncStatusSectionProps {
  readonly sync: SyncService;
  readonly access: RemoteAccess;
  /** Whether the learner has just turned sync on. */
  readonly wasJustEnabled: boolean;
}

/** Each step's label and its segment of the progress bar, which starts at `from` and is `share` wide (both 0 to 1). */
const syncSteps = {
  download: { label: 'Downloading…', from: 0, share: 0.5 },
  merge: { label: 'Adding to your progress…', from: 0.5, share: 0.3 },
  upload: { label: 'Uploading…', from: 0.8, share: 0.2 },
  images: { label: 'Syncing images…', from: 0, share: 1 },
} as const;

/** The maximum number of file names to list for each kind of issue. */
const MAX_LISTED_FILES = 3;

export function SyncStatusSection({ sync, access, wasJustEnabled }: SyncStatusSectionProps) {
  const { clock } = useServices();
  const state = sync.state.value;
  const { isRunning, progress, worked: lastSuccess, failed: lastFailure } = state;
  const headingRef = useRef<HTMLHeadingElement>(null);
  const [shouldAnnounceResult, setShouldAnnounceResult] = useState(false);
  const summary = `${formatLastSync(state, clock.now())}.${lastFailure ? '' : describeTransfer(state)}`;
  const failureMessage = lastFailure && describeSyncFailure(lastFailure, access);
  // `troubles` lists the files that couldn't be fully read, each with the kind of issue.
  const issueKinds = [...new Set(lastSuccess?.troubles.map(({ trouble: issueKind }) => issueKind))];
  const oversizedImages = lastSuccess?.images?.tooLarge;
  useLayoutEffect(() => {
    if (!wasJustEnabled) return;
    // The page is still scrolled to the form's button, and the result is at the top.
    window.scrollTo(0, 0);
    headingRef.current?.focus({ preventScroll: true });
    setShouldAnnounceResult(true);
  }, [wasJustEnabled]);
  // Only announce the result of a sync that the learner started.
  useEffect(() => {
    if (!shouldAnnounceResult || isRunning) return;
    const sentences = [summary, ...issueKinds.map((kind) => syncFileIssueMessages[kind])];
    if (oversizedImages) sentences.push(describeOversizedImages(oversizedImages.length));
    announce(failureMessage ?? sentences.join(' '));
    setShouldAnnounceResult(false);
  }, [shouldAnnounceResult, isRunning]);
  const syncNow = () => {
    void sync.syncNow();
    setShouldAnnounceResult(true);
  };
  const step = progress && syncSteps[progress.step];
  return (
    <PageSection title="Sync is on" headingRef={headingRef}>
      <Sheet>
        <div class={`stack ${styles.status}`}>
          <p>{isRunning ? (step?.label ?? 'Syncing…') : summary}</p>
          {isRunning && <ProgressBar value={step ? step.from + step.share * progress.fraction : 0} label="Sync" />}
        </div>
        <div class="ways">
          <Button isDisabled={isRunning} onClick={syncNow}>
            Sync now
          </Button>
          {wasJustEnabled && state.isCodeKept && (
            <Button variant="go" href={href('/')}>
              Go to Today
            </Button>
          )}
        </div>
        {failureMessage && (
          <Notice tone={lastFailure.problem.kind === 'offline' || isUnconfirmedFailure(lastFailure) ? 'plain' : 'bad'}>
            {failureMessage}
            <ServerMessage problem={lastFailure.problem} />
          </Notice>
        )}
        {lastFailure?.problem.kind === 'no-cors' && <CollapsibleCorsSettings kind={access.kind} />}
        {oversizedImages && <TooLargeImagesNotice images={oversizedImages} />}
        {issueKinds.map((kind) => {
          const fileNames =
            lastSuccess?.troubles
              .filter(({ trouble: issueKind }) => issueKind === kind)
              .map(({ name }) => `quorum/${name}`) ?? [];
          return (
            <Notice key={kind} tone="bad">
              {syncFileIssueMessages[kind]}
              <p class={styles.long}>
                {fileNames.slice(0, MAX_LISTED_FILES).join(', ')}
                {fileNames.length > MAX_LISTED_FILES && ` and ${fileNames.length - MAX_LISTED_FILES} more`}
              </p>
            </Notice>
          );
        })}
        <p class="quiet">Quorum syncs when you open it, after you’ve studied, and when you’re back online.</p>
      </Sheet>
    </PageSection>
  );
}

/**
 * Describes how many log events and images the last successful sync sent and received. Each sentence starts with a
 * space, ready to be appended.
 */
function describeTransfer({ worked: lastSuccess }: SyncState): string {
  if (lastSuccess === undefined) return '';
  const { received: receivedEventCount, sent: sentEventCount } = lastSuccess;
  const imageSentences = (
    [
      ['Received', lastSuccess.images?.received],
      ['Sent', lastSuccess.images?.sent],
    ] as const
  )
    .map(([verb, count]) => (count ? ` ${verb} ${formatCount(count, 'image')}.` : ''))
    .join('');
  if (receivedEventCount > 0) {
    return ` Received ${formatEventCount(receivedEventCount)}${sentEventCount > 0 ? `, and sent ${sentEventCount}` : ''}.${imageSentences}`;
  }
  if (sentEventCount > 0) return ` Sent ${formatEventCount(sentEventCount)}.${imageSentences}`;
  return imageSentences === '' && !lastSuccess.images?.tooLarge ? ' Nothing new to sync.' : imageSentences;
}
