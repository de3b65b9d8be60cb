import type { ComponentChildren } from 'preact';
import { fullHref } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { CopyButton } from '#view/ui/controls/copy-button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import styles from './board-page.module.css';

interface ShareDialogProps {
  /** The dialog's title. */
  readonly heading: string;
  /** The path of the page to share. */
  readonly path: string;
  /** The page's title in the shared message. */
  readonly title: string;
  readonly isOpen: boolean;
  readonly onClose: () => void;
  /** Explains what the recipient of the link will see. */
  readonly children: ComponentChildren;
}

/** Sends or copies a link. The link is also displayed, for browsers that can do neither. */
export function ShareDialog({ heading, path, title, isOpen, onClose, children }: ShareDialogProps) {
  const url = isOpen ? fullHref(path) : '';
  // Ignore errors: `share()` rejects even if the learner just cancels, and the link is still on screen.
  const send = (): void => void navigator.share({ title, url }).catch(() => {});
  return (
    <Dialog
      title={heading}
      isOpen={isOpen}
      onClose={onClose}
      actions={
        <>
          {isOpen && 'share' in navigator && <Button onClick={send}>Send link</Button>}
          <CopyButton variant="go" getText={() => url}>
            Copy link
          </CopyButton>
        </>
      }
    >
      <p>{children}</p>
      <p class={styles.link}>{url}</p>
    </Dialog>
  );
}
