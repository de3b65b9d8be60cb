import type { VNode } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import type { LabModel } from './lab-model.ts';
import styles from './lab-screen.module.css';

interface ProtocolDialogProps {
  readonly model: LabModel;
  readonly onClose: () => void;
}

export function ProtocolDialog({ model, onClose }: ProtocolDialogProps): VNode {
  useLayoutEffect(model.pause, []);
  const currentProtocol = model.settings.value.protocol;
  const choose = (protocol: string): void => {
    // Choosing the current protocol again only resets it if there's no run, because its settings were invalid.
    if (protocol !== currentProtocol || model.progress.peek() === null) model.chooseProtocol(protocol);
    onClose();
  };
  return (
    <Dialog title="Choose a protocol" isOpen onClose={onClose}>
      <div class={styles.tiles}>
        {model.entries.map(({ id, name }) => (
          <Button key={id} isPressed={id === currentProtocol} onClick={() => choose(id)}>
            {name}
          </Button>
        ))}
      </div>
    </Dialog>
  );
}
