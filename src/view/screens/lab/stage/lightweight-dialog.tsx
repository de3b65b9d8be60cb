import { useRef } from 'preact/hooks';
import { Dialog, type DialogProps } from '#view/ui/controls/dialog.tsx';
import { hideOtherElements } from './hide-others.ts';
import styles from './lightweight-dialog.module.css';

/** Safari and older browsers do not have it. */
declare const CloseWatcher: (new () => EventTarget & { destroy: () => void }) | undefined;

/**
 * Behaves like a modal dialog that closes with a tap beside it. A real one makes the browser style the whole page again
 * whenever it opens or closes, which is most of the time that a tap in the lab would take.
 */
export function LightweightDialog(props: Pick<DialogProps, 'title' | 'onClose' | 'children'>) {
  const layer = useRef<HTMLDivElement>(null);
  return (
    <div class={styles.layer} ref={layer}>
      <div
        class={styles.scrim}
        aria-hidden="true"
        onMouseDown={leaveFocus}
        onClick={() => cancel(layer.current?.querySelector('dialog'))}
      />
      <Dialog {...props} isOpen show={showAbovePage} />
    </div>
  );
}

const leaveFocus = (event: MouseEvent): void => event.preventDefault();

/** Sends the event with which the browser asks a modal dialog to close. */
const cancel = (dialog: HTMLDialogElement | null | undefined): void => void dialog?.dispatchEvent(new Event('cancel'));

function showAbovePage(dialog: HTMLDialogElement): () => void {
  const opener = document.activeElement;
  dialog.setAttribute('aria-modal', 'true');
  // This takes the focus, which has to leave the page first, because Chromium does not hide what has the focus.
  dialog.show();
  const uncover = hideOtherElements(dialog.parentElement ?? dialog);
  const stopWatching = onCloseRequest(() => cancel(dialog));
  return () => {
    stopWatching();
    uncover();
    dialog.close();
    // The browser returns the focus only if it was still in the dialog.
    if (opener instanceof HTMLElement) opener.focus({ preventScroll: true });
  };
}

/** A close request is Escape, or Back on Android. Without `CloseWatcher`, Back does not close a modal dialog either. */
function onCloseRequest(close: () => void): () => void {
  if (typeof CloseWatcher !== 'undefined') {
    const watcher = new CloseWatcher();
    watcher.addEventListener('close', close);
    return () => watcher.destroy();
  }
  const press = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return;
    // Otherwise Safari would also leave the full screen.
    event.preventDefault();
    close();
  };
  document.addEventListener('keydown', press);
  return () => document.removeEventListener('keydown', press);
}
