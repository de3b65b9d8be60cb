import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { formatEventCount } from '#view/features/backup/backup-messages.ts';
import { PageSection } from '#view/features/page/progress-tab-page.tsx';
import { ServerMessage } from '#view/features/sync/server-message.tsx';
import { formatLastSync } from '#view/features/sync/sync-status-text.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import type { RemoteAccess, SyncService, SyncState } from '#device/services/sync/sync-service.ts';
import { isUnconfirmedFailure } from '#device/services/sync/sync-status.ts';
import { ProgressBar } from '#view/ui/charts/progress-bar.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { CollapsibleCorsSettings } from './instructions.tsx';
import {
  describeSyncFailure,
  describeOversizedImages,
  syncFileIssueMessages,
} from '#view/features/sync/sync-error-messages.ts';
import { TooLargeImagesNotice } from './too-large-images-notice.tsx';
import styles from './sync-screen.module.css';

interface StatusPartProps {
  readonly sync: SyncService;
  readonly access: RemoteAccess;
  /** Whether the learner has just switched sync on. */
  readonly isNew: boolean;
}

const steps = {
  download: { words: 'Downloading…', from: 0, share: 0.5 },
  merge: { words: 'Adding to your progress…', from: 0.5, share: 0.3 },
  upload: { words: 'Uploading…', from: 0.8, share: 0.2 },
  images: { words: 'Syncing images…', from: 0, share: 1 },
} as const;

/** How many files with one kind of trouble are named. */
const FILES_NAMED = 3;

export function SyncStatusSection({ sync, access, isNew }: StatusPartProps) {
  const { clock } = useServices();
  const state = sync.state.value;
  const { isRunning, progress, worked, failed } = state;
  const heading = useRef<HTMLHeadingElement>(null);
  const [isAwaited, setAwaited] = useState(false);
  const summary = `${formatLastSync(state, clock.now())}.${failed ? '' : transferWords(state)}`;
  const problem = failed && describeSyncFailure(failed, access);
  const troubles = [...new Set(worked?.troubles.map(({ trouble }) => trouble))];
  const tooLarge = worked?.images?.tooLarge;
  useLayoutEffect(() => {
    if (!isNew) return;
    heading.current?.focus();
    setAwaited(true);
  }, [isNew]);
  // Only a sync that the learner has asked for is announced.
  useEffect(() => {
    if (!isAwaited || isRunning) return;
    const sentences = [summary, ...troubles.map((trouble) => syncFileIssueMessages[trouble])];
    if (tooLarge) sentences.push(describeOversizedImages(tooLarge.length));
    announce(problem ?? sentences.join(' '));
    setAwaited(false);
  }, [isAwaited, isRunning]);
  const syncNow = () => {
    void sync.syncNow();
    setAwaited(true);
  };
  const step = progress && steps[progress.step];
  return (
    <PageSection title="Sync is on" headingRef={heading}>
      <Sheet>
        <div class={`stack ${styles.status}`}>
          <p>{isRunning ? (step?.words ?? 'Syncing…') : summary}</p>
          {isRunning && <ProgressBar value={step ? step.from + step.share * progress.fraction : 0} label="Sync" />}
        </div>
        <div class="ways">
          <Button isDisabled={isRunning} onClick={syncNow}>
            Sync now
          </Button>
          {isNew && state.isCodeKept && (
            <Button variant="go" href={href('/')}>
              Go to Today
            </Button>
          )}
        </div>
        {problem && (
          <Notice tone={failed.problem.kind === 'offline' || isUnconfirmedFailure(failed) ? 'plain' : 'bad'}>
            {problem}
            <ServerMessage problem={failed.problem} />
          </Notice>
        )}
        {failed?.problem.kind === 'no-cors' && <CollapsibleCorsSettings kind={access.kind} />}
        {tooLarge && <TooLargeImagesNotice pictures={tooLarge} />}
        {troubles.map((kind) => {
          const names =
            worked?.troubles.filter(({ trouble }) => trouble === kind).map(({ name }) => `quorum/${name}`) ?? [];
          return (
            <Notice key={kind} tone="bad">
              {syncFileIssueMessages[kind]}
              <p class={styles.long}>
                {names.slice(0, FILES_NAMED).join(', ')}
                {names.length > FILES_NAMED && ` and ${names.length - FILES_NAMED} more`}
              </p>
            </Notice>
          );
        })}
        <p class="quiet">Quorum syncs when you open it, after you’ve studied, and when you’re back online.</p>
      </Sheet>
    </PageSection>
  );
}

function transferWords({ worked }: SyncState): string {
  if (worked === undefined) return '';
  const { received, sent } = worked;
  const pictures = (
    [
      ['Received', worked.images?.received],
      ['Sent', worked.images?.sent],
    ] as const
  )
    .map(([verb, count]) => (count ? ` ${verb} ${formatCount(count, 'image')}.` : ''))
    .join('');
  if (received > 0) {
    return ` Received ${formatEventCount(received)}${sent > 0 ? `, and sent ${sent}` : ''}.${pictures}`;
  }
  if (sent > 0) return ` Sent ${formatEventCount(sent)}.${pictures}`;
  return pictures === '' && !worked.images?.tooLarge ? ' Nothing new to sync.' : pictures;
}
