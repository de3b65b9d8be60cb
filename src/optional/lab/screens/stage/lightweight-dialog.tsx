import { useRef } from 'preact/hooks';
import { Dialog, type DialogProps } from '#view/ui/controls/dialog.tsx';
import { hideOtherElements } from './hide-others.ts';
import styles from './lightweight-dialog.module.css';

/** Undefined in Safari and older browsers. */
declare const CloseWatcher: (new () => EventTarget & { destroy: () => void }) | undefined;

/**
 * Behaves like a modal dialog that closes when the learner taps outside it. A native modal dialog makes the browser
 * restyle the whole page whenever it opens or closes, and nearly every move in the lab does both
 * (docs/measurements.md).
 */
export function LightweightDialog(props: Pick<DialogProps, 'title' | 'onClose' | 'children'>) {
  const layerRef = useRef<HTMLDivElement>(null);
  return (
    <div class={styles.layer} ref={layerRef}>
      <div
        class={styles.scrim}
        aria-hidden="true"
        onMouseDown={preventFocusChange}
        onClick={() => dispatchCancel(layerRef.current?.querySelector('dialog'))}
      />
      <Dialog {...props} isOpen show={showAbovePage} />
    </div>
  );
}

const preventFocusChange = (event: MouseEvent): void => event.preventDefault();

/** Dispatches the `cancel` event, which is how the browser asks a modal dialog to close. */
const dispatchCancel = (dialog: HTMLDialogElement | null | undefined): void =>
  void dialog?.dispatchEvent(new Event('cancel'));

/** Opens the dialog non-modally and hides the rest of the page. Returns a function that undoes both. */
function showAbovePage(dialog: HTMLDialogElement): () => void {
  const opener = document.activeElement;
  dialog.setAttribute('aria-modal', 'true');
  // `show` moves the focus into the dialog. That has to happen first, because Chromium won't hide the focused element.
  dialog.show();
  const restoreOtherElements = hideOtherElements(dialog.parentElement ?? dialog);
  const stopWatching = onCloseRequest(() => dispatchCancel(dialog));
  return () => {
    stopWatching();
    restoreOtherElements();
    dialog.close();
    // The browser only restores the focus if it was still inside the dialog.
    if (opener instanceof HTMLElement) opener.focus({ preventScroll: true });
  };
}

/**
 * Calls `close` on Escape, or on Back on Android, and returns a function that stops listening. Without `CloseWatcher`,
 * only Escape works, but in those browsers Back doesn't close a native modal dialog either.
 */
function onCloseRequest(close: () => void): () => void {
  if (typeof CloseWatcher !== 'undefined') {
    const watcher = new CloseWatcher();
    watcher.addEventListener('close', close);
    return () => watcher.destroy();
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return;
    // Otherwise Safari would also exit full screen.
    event.preventDefault();
    close();
  };
  document.addEventListener('keydown', onKeyDown);
  return () => document.removeEventListener('keydown', onKeyDown);
}
