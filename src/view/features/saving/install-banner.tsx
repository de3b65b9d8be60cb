import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { dismiss, isDismissed } from '#device/services/browser/dismissals.ts';
import { useServices } from '#device/services/services.ts';
import { offlineError } from '#device/services/updates/offline-error.ts';
import type { OfflineReadiness } from '#device/services/updates/offline-readiness.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { IconButton } from '#view/ui/controls/icon-button.tsx';
import { Icon } from '#view/ui/styles/icon.tsx';
import { type InstallProps, InstallSteps, useIsStorageAtRisk } from './install-steps.tsx';
import styles from './install.module.css';
import { StickyBanner } from './sticky-banner.tsx';
import { useOfflineReadiness } from './use-offline-readiness.ts';

interface InstallBannerProps extends InstallProps {
  /** Whether the learner is done for today. */
  readonly isDayDone?: boolean;
}

/** Says whether the app is ready for offline use, and offers to install it, until the learner dismisses it on this device. */
export function InstallBanner({ hasProgress, isDayDone = false }: InstallBannerProps): VNode | null {
  const { device } = useServices();
  const isAtRisk = useIsStorageAtRisk();
  const [isClosed, setClosed] = useState(false);
  const [isDialogOpen, setDialogOpen] = useState(false);
  // Someone who dismissed the offer on their first visit didn't know yet whether they'd be back, so it's made once more.
  // A tab can't tell that the app is already installed, except that the browser then stops offering its prompt.
  const [canOfferAgain] = useState(() => !isDismissed('installOfferedAgain'));
  const isOfferedAgain = isDayDone && canOfferAgain && (isAtRisk || device.install.value === 'prompt');
  useEffect(() => {
    if (isOfferedAgain) dismiss('installOfferedAgain');
  }, [isOfferedAgain]);
  // A learner who dismissed the banner before they had any progress is warned once more when they have some to lose.
  const dismissalKey = isAtRisk && hasProgress ? 'sevenDaysDismissed' : 'installDismissed';
  if (isClosed || (isDismissed(dismissalKey) && !isOfferedAgain)) return null;

  const install = (): void => {
    if (device.install.value === 'prompt') void device.promptInstall();
    else setDialogOpen(true);
  };
  const close = (): void => {
    dismiss(dismissalKey);
    setClosed(true);
  };
  return (
    <>
      <StickyBanner label="Installing" isWarning={isAtRisk}>
        <div class={`quiet ${styles.words}`}>
          <ReadinessStatus />
          {isAtRisk && <p class={styles.warning}>This browser deletes progress after seven days without a visit.</p>}
        </div>
        <Button variant="quiet" onClick={install}>
          {device.install.value === 'needsHttps' ? 'See why' : 'Install'}
        </Button>
        <IconButton icon="cross" label="Dismiss the offer" onClick={close} />
      </StickyBanner>
      {isDialogOpen && (
        <Dialog title="Install Quorum" isOpen closesOnBackdropClick onClose={() => setDialogOpen(false)}>
          <InstallSteps hasProgress={hasProgress} />
        </Dialog>
      )}
    </>
  );
}

const readinessLabels: Readonly<Record<OfflineReadiness, string>> = {
  ready: 'Ready for offline use',
  'no-worker': 'Saving for offline use…',
  downloading: 'Saving for offline use…',
  incomplete: 'Only partly saved so far',
  unsupported: 'Offline use unavailable',
};

function ReadinessStatus(): VNode {
  const reportedReadiness = useOfflineReadiness()?.readiness;
  // If saving the offline copy has failed, don't keep saying that it's in progress.
  const readiness = reportedReadiness === 'no-worker' && offlineError.value ? 'unsupported' : reportedReadiness;
  return (
    <p class={styles.readiness}>
      {readiness ? readinessLabels[readiness] : 'Checking the offline copy…'}
      {readiness === 'ready' && <Icon name="check" />}
    </p>
  );
}
