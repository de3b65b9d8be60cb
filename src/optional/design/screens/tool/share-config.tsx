import { useState } from 'preact/hooks';
import styles from '#view/features/page/board-page.module.css';
import { ShareDialog } from '#view/features/page/share-dialog.tsx';

export function ShareConfigButton({ path, title }: { readonly path: string; readonly title: string }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" class={styles.opener} onClick={() => setOpen(true)}>
        Share
      </button>
      <ShareDialog heading="Share this configuration" {...{ path, title, isOpen }} onClose={() => setOpen(false)}>
        The link contains only your settings, and anyone who opens it gets the same verdict.
      </ShareDialog>
    </>
  );
}
