import type { VNode } from 'preact';
import { Button } from '#view/ui/controls/button.tsx';
import type { LabModel } from './lab-model.ts';
import styles from './workspace.module.css';

interface LabErrorProps {
  readonly model: LabModel;
  /** Called after a slow link has been replayed, which removes the focused button. */
  readonly onReplayed: () => void;
}

/** Explains why the settings or the link didn't work. If a link was only too slow, it offers to wait for it. */
export function LabError({ model, onReplayed }: LabErrorProps): VNode | null {
  if (model.error.value === null) return null;
  const slowLinkSettings = model.slowLinkSettings.value;
  return (
    <div class={styles.error}>
      <p>
        {model.error.value}
        {slowLinkSettings && ' Replaying all of it could freeze this page for minutes.'}
      </p>
      {slowLinkSettings && (
        <Button
          onClick={() => {
            model.startRun(slowLinkSettings);
            onReplayed();
          }}
        >
          Replay it anyway
        </Button>
      )}
    </div>
  );
}
