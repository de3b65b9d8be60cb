import type { ComponentChildren } from 'preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import { moveFocus } from '#view/ui/layout/focus.ts';
import { announceClosed, LiveRegion } from '#view/ui/layout/live-region.tsx';
import { lockScrolling } from '#view/ui/layout/lock-scrolling.ts';
import { IconButton } from './icon-button.tsx';
import { InDialogContext } from './shortcuts.ts';
import styles from './dialog.module.css';

export interface DialogProps {
  readonly title: string;
  /** Needed outside the app's root, where `useId` would repeat the IDs that are already on the page. */
  readonly titleId?: string;
  readonly isOpen: boolean;
  /** Also called for Escape. */
  readonly onClose: () => void;
  readonly children: ComponentChildren;
  /** The buttons below the content. */
  readonly actions?: ComponentChildren;
  /** Whether a tap beside it closes it, which suits a dialog in which nothing is typed. */
  readonly closesOnBackdropClick?: boolean;
  /** Makes room for a diagram and its text side by side. */
  readonly isWide?: boolean;
  /** Another way to open the element than as a modal dialog. It returns the function that closes it again. */
  readonly show?: (dialog: HTMLDialogElement) => () => void;
}

/** The browser's own modal dialog, which keeps the focus inside and returns it when it closes. `announce` works in it. */
export function Dialog(props: DialogProps) {
  const { title, isOpen, onClose, children, actions, closesOnBackdropClick, isWide, show = showModal } = props;
  const generatedId = useId();
  const titleId = props.titleId ?? generatedId;
  const element = useRef<HTMLDialogElement>(null);
  const isShown = useRef(false);
  useLayoutEffect(() => {
    const dialog = element.current;
    if (!dialog || !isOpen) return undefined;
    const close = show(dialog);
    // The browser focuses Close, so a screen reader would skip the words that the dialog opens with, or say nothing.
    const heading = dialog.querySelector('h2');
    const first = heading?.parentElement?.nextElementSibling;
    const words =
      first instanceof HTMLParagraphElement ? first : first?.querySelector<HTMLElement>(':scope > p:first-child');
    moveFocus(words ?? (heading?.nextElementSibling === document.activeElement ? heading : null));
    const unlock = lockScrolling();
    isShown.current = true;
    // This also runs before an open dialog is removed from the page, which would otherwise lose the focus.
    return () => {
      isShown.current = false;
      unlock();
      close();
    };
  }, [isOpen]);
  const dismiss = () => {
    announceClosed();
    onClose();
  };
  // A file field sends `cancel` too, when the learner closes its chooser.
  const cancel = ({ target }: Event) => {
    if (target === element.current) dismiss();
  };
  // Escape sends `cancel` at once, but `close` may arrive after the learner has opened the dialog again. So `close`
  // counts only if the browser has closed the dialog without sending `cancel`.
  const noticeClosing = () => {
    if (isShown.current && element.current?.open === false) onClose();
  };
  const backdropHandlers = useBackdropClick(dismiss);
  return (
    <dialog
      class={styles.dialog}
      data-wide={isWide}
      ref={element}
      aria-labelledby={titleId}
      onCancel={cancel}
      onClose={noticeClosing}
      {...(closesOnBackdropClick && backdropHandlers)}
    >
      {isOpen && (
        <div class={`stack ${styles.inside}`}>
          <div class={styles.head}>
            <h2 id={titleId}>{title}</h2>
            <IconButton icon="cross" label="Close" onClick={dismiss} />
          </div>
          <InDialogContext.Provider value>{children}</InDialogContext.Provider>
          {actions !== undefined && <div class="buttons even">{actions}</div>}
          <LiveRegion dialog={titleId} />
        </div>
      )}
    </dialog>
  );
}

/** A drag between the content and the backdrop, as when selecting text, also ends in a click on the dialog itself. */
function useBackdropClick(act: () => void) {
  const wasInside = useRef(false);
  const isInside = ({ target, currentTarget }: Event): boolean => target !== currentTarget;
  return {
    onMouseDown: (event: Event) => void (wasInside.current = isInside(event)),
    onMouseUp: (event: Event) => void (wasInside.current ||= isInside(event)),
    onClick: (event: Event) => {
      if (!wasInside.current && !isInside(event)) act();
    },
  };
}

function showModal(dialog: HTMLDialogElement): () => void {
  dialog.showModal();
  return () => dialog.close();
}
