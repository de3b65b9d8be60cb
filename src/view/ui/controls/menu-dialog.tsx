import type { VNode } from 'preact';
import { Button } from './button.tsx';
import { Dialog, type DialogProps } from './dialog.tsx';

interface MenuDialogProps extends Pick<DialogProps, 'title' | 'isOpen' | 'onClose'> {
  /** The actions, keyed by label. `null` actions are left out of the menu. */
  readonly actions: Readonly<Record<string, (() => unknown) | null>>;
}

/** A dialog with a list of actions. It closes when one is chosen. */
export function MenuDialog({ actions, ...dialogProps }: MenuDialogProps): VNode {
  const choose = (action: () => unknown): void => {
    dialogProps.onClose();
    action();
  };
  return (
    <Dialog {...dialogProps}>
      <div class="ways">
        {Object.entries(actions).map(
          ([label, action]) =>
            action && (
              <Button key={label} onClick={() => choose(action)}>
                {label}
              </Button>
            ),
        )}
      </div>
    </Dialog>
  );
}
