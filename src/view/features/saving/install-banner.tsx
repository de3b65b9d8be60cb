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
  const [isExplaining, setExplaining] = useState(false);
  const line = useRef<HTMLDivElement>(null);
  useEffect(() => keepClearOfButtons(line.current), []);
  // Whoever has dismissed the line with nothing to lose is warned once more when there is progress.
  const dismissal = isAtRisk && hasProgress ? 'sevenDaysDismissed' : 'installDismissed';
  if (isClosed || isDismissed(dismissal)) return null;

  const install = (): void => {
    if (device.install.value === 'prompt') void device.promptInstall();
    else setExplaining(true);
  };
  const close = (): void => {
    dismiss(dismissal);
    setClosed(true);
  };
  return (
    <>
      <div
        class={styles.line}
        ref={line}
        role="group"
        aria-label="Installing"
        data-install-line={isAtRisk ? 'warning' : 'offer'}
        data-print="no"
      >
        <div class={`quiet ${styles.words}`}>
          <Readiness />
          {isAtRisk && <p class={styles.warning}>This browser deletes progress after seven days without a visit.</p>}
        </div>
        <Button variant="quiet" onClick={install}>
          {device.install.value === 'needsHttps' ? 'See why' : 'Install'}
        </Button>
        <IconButton icon="cross" label="Dismiss the offer" onClick={close} />
      </div>
      {isExplaining && (
        <Dialog title="Install Quorum" isOpen closesOnBackdropClick onClose={() => setExplaining(false)}>
          <InstallSteps hasProgress={hasProgress} />
        </Dialog>
      )}
    </>
  );
}

/**
 * The line stops sticking, and simply ends the page, if it would cover a button while the page is scrolled to its top.
 * A warning matters more than the buttons marked `data-secondary`, which the learner can still scroll to.
 */
function keepClearOfButtons(line: HTMLElement | null): (() => void) | undefined {
  const main = line?.closest('main');
  if (!line || !main) return undefined;
  const check = (): void => {
    const bottom = innerHeight - (Number.parseFloat(getComputedStyle(line).bottom) || 0);
    const isCovered = (button: Element): boolean => {
      if (line.dataset['installLine'] === 'warning' && button.closest('[data-secondary]')) return false;
      const box = button.getBoundingClientRect();
      return box.top + scrollY < bottom && box.bottom + scrollY > bottom - line.offsetHeight && !line.contains(button);
    };
    // `Button` gives its links this attribute, which ordinary links don't have.
    line.toggleAttribute('data-in-flow', [...main.querySelectorAll('button, a[data-print=no]')].some(isCovered));
  };
  const stops = [observeSize(main, check), onWindowEvents({ resize: check })];
  return () => stops.forEach((stop) => stop());
}

const readinessWords: Readonly<Record<OfflineReadiness, string>> = {
  ready: 'Ready for offline use',
  'no-worker': 'Saving for offline use…',
  downloading: 'Saving for offline use…',
  incomplete: 'Only partly saved so far',
  unsupported: 'Offline use unavailable',
};

function Readiness(): VNode {
  const [reported, setReported] = useState<OfflineReadiness | null>(null);
  useEffect(() => watchOfflineReadiness(setReported), []);
  const readiness = reported === 'no-worker' && offlineError.value ? 'unsupported' : reported;
  return (
    <p class={styles.readiness}>
      {readiness && readinessWords[readiness]}
      {readiness === 'ready' && <Icon name="check" />}
    </p>
  );
}
