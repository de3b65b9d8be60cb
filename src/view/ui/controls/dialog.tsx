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
  /** Needed outside the app's root, where `useId` would duplicate IDs that are already on the page. */
  readonly titleId?: string;
  readonly isOpen: boolean;
  /** Also called when Escape is pressed. */
  readonly onClose: () => void;
  readonly children: ComponentChildren;
  /** The buttons below the content. */
  readonly actions?: ComponentChildren;
  /** Whether clicking the backdrop closes the dialog. This suits dialogs without text input. */
  readonly closesOnBackdropClick?: boolean;
  /** Makes the dialog wide enough for a diagram and its text side by side. */
  readonly isWide?: boolean;
  /** Opens the element in some other way than `showModal`. Returns a function that closes it. */
  readonly show?: (dialog: HTMLDialogElement) => () => void;
}

/**
 * A native modal dialog, which traps the focus and restores it on closing. It has its own live region for `announce`.
 */
export function Dialog(props: DialogProps) {
  const { title, isOpen, onClose, children, actions, closesOnBackdropClick, isWide, show = showModal } = props;
  const generatedId = useId();
  const titleId = props.titleId ?? generatedId;
  const dialogRef = useRef<HTMLDialogElement>(null);
  const shouldBeOpen = useRef(false);
  useLayoutEffect(() => {
    const dialog = dialogRef.current;
    if (!dialog || !isOpen) return undefined;
    const close = show(dialog);
    // The browser focuses the Close button, so a screen reader would skip the dialog's opening text or say nothing.
    // Focus the opening paragraph instead. Without one, focus the heading, unless the content has taken the focus.
    const heading = dialog.querySelector('h2');
    const firstContent = heading?.parentElement?.nextElementSibling;
    const openingParagraph =
      firstContent instanceof HTMLParagraphElement
        ? firstContent
        : firstContent?.querySelector<HTMLElement>(':scope > p:first-child');
    moveFocus(openingParagraph ?? (heading?.nextElementSibling === document.activeElement ? heading : null));
    const unlockScrolling = lockScrolling();
    shouldBeOpen.current = true;
    // This cleanup also runs before an open dialog is removed from the page, where the focus would otherwise be lost.
    return () => {
      shouldBeOpen.current = false;
      unlockScrolling();
      close();
    };
  }, [isOpen]);
  const dismiss = () => {
    announceClosed();
    onClose();
  };
  // A file input also fires `cancel` when the learner closes its file picker, so check the target.
  const handleCancel = ({ target }: Event) => {
    if (target === dialogRef.current) dismiss();
  };
  // Escape fires `cancel` immediately, but `close` may arrive after the learner has reopened the dialog. So `close` is
  // only handled if the browser closed the dialog without firing `cancel`.
  const handleClose = () => {
    if (shouldBeOpen.current && dialogRef.current?.open === false) onClose();
  };
  const backdropHandlers = useBackdropClick(dismiss);
  return (
    <dialog
      class={styles.dialog}
      data-wide={isWide}
      ref={dialogRef}
      aria-labelledby={titleId}
      onCancel={handleCancel}
      onClose={handleClose}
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

/**
 * Returns handlers that detect a click on the backdrop. They ignore a drag between the content and the backdrop, such
 * as a text selection, even though that also ends in a click on the dialog element.
 */
function useBackdropClick(onBackdropClick: () => void) {
  const wasInside = useRef(false);
  const isInside = ({ target, currentTarget }: Event): boolean => target !== currentTarget;
  return {
    onMouseDown: (event: Event) => void (wasInside.current = isInside(event)),
    onMouseUp: (event: Event) => void (wasInside.current ||= isInside(event)),
    onClick: (event: Event) => {
      if (!wasInside.current && !isInside(event)) onBackdropClick();
    },
  };
}

function showModal(dialog: HTMLDialogElement): () => void {
  dialog.showModal();
  return () => dialog.close();
}
