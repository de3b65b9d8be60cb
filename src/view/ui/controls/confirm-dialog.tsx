import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { Button } from './button.tsx';
import styles from './confirm-dialog.module.css';
import { Dialog, type DialogProps } from './dialog.tsx';

interface ConfirmDialogProps extends Pick<DialogProps, 'title' | 'onClose' | 'children'> {
  /** The label of the button that goes ahead, such as "Delete". */
  readonly action: string;
  readonly onConfirm: () => void;
  /** The style of that button. Only `go` makes it the primary one. */
  readonly variant?: 'go' | 'plain' | 'danger';
  readonly isDisabled?: boolean;
  /** A button to show instead of "Cancel". */
  readonly alternative?: VNode;
}

/** Asks before an action goes ahead. It's open while it's rendered, so the caller also removes it after `onConfirm`. */
export function ConfirmDialog(props: ConfirmDialogProps): VNode {
  const { action, onConfirm, variant = 'go', isDisabled = false, alternative, ...dialogProps } = props;
  const confirmButton = (
    <Button variant={variant === 'go' ? 'go' : 'plain'} isDisabled={isDisabled} onClick={onConfirm}>
      {action}
    </Button>
  );
  const actions = (
    <>
      {alternative ?? <Button onClick={props.onClose}>Cancel</Button>}
      {variant === 'danger' ? <div class={styles.danger}>{confirmButton}</div> : confirmButton}
    </>
  );
  return <Dialog {...dialogProps} isOpen actions={actions} />;
}

type Confirmation = Pick<ConfirmDialogProps, 'title' | 'action' | 'onConfirm'> & { readonly text: string };

/** For asking from an event handler. Returns the `ConfirmDialog` to render, and a function that opens it. */
export function useConfirmDialog(): readonly [dialog: VNode | null, ask: (confirmation: Confirmation) => void] {
  const [confirmation, setConfirmation] = useState<Confirmation | null>(null);
  const close = (): void => setConfirmation(null);
  const confirm = (): void => {
    close();
    confirmation?.onConfirm();
  };
  const dialog = confirmation && (
    <ConfirmDialog title={confirmation.title} action={confirmation.action} onConfirm={confirm} onClose={close}>
      <p>{confirmation.text}</p>
    </ConfirmDialog>
  );
  return [dialog, setConfirmation];
}
