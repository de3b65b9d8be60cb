import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { dismiss, isDismissed } from '#device/services/device/dismissals.ts';
import { useServices } from '#device/services/services.ts';
import { offlineError } from '#device/services/updates/offline-error.ts';
import { type OfflineReadiness, watchOfflineReadiness } from '#device/services/updates/offline-readiness.ts';
import { observeSize } from '#view/ui/layout/observe-size.ts';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { IconButton } from '#view/ui/controls/icon-button.tsx';
import { Icon } from '#view/ui/styles/icon.tsx';
import { type InstallProps, InstallSteps, useIsStorageAtRisk } from './install-steps.tsx';
import styles from './install.module.css';

/** Says whether the app is ready for offline use, and offers to install it, until the learner dismisses it on this device. */
export function InstallBanner({ hasProgress }: InstallProps): VNode | null {
  const { device } = useServices();
  const isAtRisk = useIsStorageAtRisk();
  const [isClosed, setClosed] = useState(false);
  const [isDialogOpen, setDialogOpen] = useState(false);
  const bannerRef = useRef<HTMLDivElement>(null);
  useEffect(() => keepClearOfButtons(bannerRef.current), []);
  // A learner who dismissed the banner before they had any progress is warned once more when they have some to lose.
  const dismissalKey = isAtRisk && hasProgress ? 'sevenDaysDismissed' : 'installDismissed';
  if (isClosed || isDismissed(dismissalKey)) return null;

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
      <div
        class={styles.line}
        ref={bannerRef}
        role="group"
        aria-label="Installing"
        data-install-line={isAtRisk ? 'warning' : 'offer'}
        data-print="no"
      >
        <div class={`quiet ${styles.words}`}>
          <ReadinessStatus />
          {isAtRisk && <p class={styles.warning}>This browser deletes progress after seven days without a visit.</p>}
        </div>
        <Button variant="quiet" onClick={install}>
          {device.install.value === 'needsHttps' ? 'See why' : 'Install'}
        </Button>
        <IconButton icon="cross" label="Dismiss the offer" onClick={close} />
      </div>
      {isDialogOpen && (
        <Dialog title="Install Quorum" isOpen closesOnBackdropClick onClose={() => setDialogOpen(false)}>
          <InstallSteps hasProgress={hasProgress} />
        </Dialog>
      )}
    </>
  );
}

/**
 * Makes the banner non-sticky, so that it sits at the end of the page, if it would cover a button while the page is
 * scrolled to the top. A warning may still cover buttons marked `data-secondary`, because it matters more and the
 * learner can scroll to them. Returns a cleanup function.
 */
function keepClearOfButtons(banner: HTMLElement | null): (() => void) | undefined {
  const main = banner?.closest('main');
  if (!banner || !main) return undefined;
  const updatePosition = (): void => {
    // The y position of the banner's bottom edge while it's stuck to the bottom of the viewport.
    const stickyBottom = innerHeight - (Number.parseFloat(getComputedStyle(banner).bottom) || 0);
    const isCovered = (button: Element): boolean => {
      if (banner.dataset['installLine'] === 'warning' && button.closest('[data-secondary]')) return false;
      const rect = button.getBoundingClientRect();
      return (
        rect.top + scrollY < stickyBottom &&
        rect.bottom + scrollY > stickyBottom - banner.offsetHeight &&
        !banner.contains(button)
      );
    };
    // `data-print=no` picks out the links that `Button` renders, because ordinary links don't have it.
    banner.toggleAttribute('data-in-flow', [...main.querySelectorAll('button, a[data-print=no]')].some(isCovered));
  };
  const cleanups = [observeSize(main, updatePosition), onWindowEvents({ resize: updatePosition })];
  return () => cleanups.forEach((cleanup) => cleanup());
}

const readinessLabels: Readonly<Record<OfflineReadiness, string>> = {
  ready: 'Ready for offline use',
  'no-worker': 'Saving for offline use…',
  downloading: 'Saving for offline use…',
  incomplete: 'Only partly saved so far',
  unsupported: 'Offline use unavailable',
};

function ReadinessStatus(): VNode {
  const [reportedReadiness, setReportedReadiness] = useState<OfflineReadiness | null>(null);
  useEffect(() => watchOfflineReadiness(setReportedReadiness), []);
  // If saving the offline copy has failed, don't keep saying that it's in progress.
  const readiness = reportedReadiness === 'no-worker' && offlineError.value ? 'unsupported' : reportedReadiness;
  return (
    <p class={styles.readiness}>
      {readiness && readinessLabels[readiness]}
      {readiness === 'ready' && <Icon name="check" />}
    </p>
  );
}
