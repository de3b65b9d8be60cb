import type { ComponentChildren } from 'preact';
import { fullHref } from '#device/services/device/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { CopyButton } from '#view/ui/controls/copy-button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import page from './board-page.module.css';

interface ShareDialogProps {
  readonly heading: string;
  /** The page that is shared, and what the message calls it. */
  readonly path: string;
  readonly title: string;
  readonly isOpen: boolean;
  readonly onClose: () => void;
  /** Says what the receiver of the link will see. */
  readonly children: ComponentChildren;
}

/** Sends or copies a link. It shows the link as well, for browsers that do neither. */
export function ShareDialog({ heading, path, title, isOpen, onClose, children }: ShareDialogProps) {
  const url = isOpen ? fullHref(path) : '';
  // Closing the device's own sheet rejects too, and the link is still on the screen.
  const send = (): void => void navigator.share({ title, url }).catch(() => {});
  return (
    <Dialog
      title={heading}
      isOpen={isOpen}
      onClose={onClose}
      actions={
        <>
          {isOpen && 'share' in navigator && <Button onClick={send}>Send link</Button>}
          <CopyButton variant="go" text={() => url}>
            Copy link
          </CopyButton>
        </>
      }
    >
      <p>{children}</p>
      <p class={page.link}>{url}</p>
    </Dialog>
  );
}
