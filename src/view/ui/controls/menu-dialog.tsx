import type { VNode } from 'preact';
import { Button } from './button.tsx';
import { Dialog, type DialogProps } from './dialog.tsx';

interface MenuDialogProps extends Pick<DialogProps, 'title' | 'isOpen' | 'onClose'> {
  /** The actions by their labels. One that is `null` isn't offered. */
  readonly actions: Readonly<Record<string, (() => unknown) | null>>;
}

/** A list of actions, which closes when one is chosen. */
export function MenuDialog({ actions, ...dialog }: MenuDialogProps): VNode {
  const choose = (action: () => unknown): void => {
    dialog.onClose();
    action();
  };
  return (
    <Dialog {...dialog}>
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
