import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { Run } from '#content/figures/figure.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import { DiagramWithText } from './diagram-with-text.tsx';
import styles from './run-figure.module.css';

const loadRunDialog = async () => (await import('./run-dialog.tsx')).RunDialog;

interface RunFigureProps {
  readonly run: Run;
  readonly title: string;
  /** How many events to show until the learner has predicted the rest. */
  readonly stopsAt?: number | undefined;
  /** How many events a replay skips, because they repeat an earlier figure. */
  readonly replaysFrom?: number;
}

/** A run embedded in body text. It's drawn all at once, and Replay steps through it in a dialog. */
export function RunFigure({ run, title, stopsAt, replaysFrom }: RunFigureProps): VNode {
  const [isReplaying, setReplaying] = useState(false);
  const isAwaitingPrediction = stopsAt !== undefined;
  return (
    <div>
      <figure class={styles.figure} aria-label={title}>
        <figcaption>{title}</figcaption>
        <DiagramWithText {...{ run, title, isAwaitingPrediction }} until={stopsAt ?? run.events.length} isInText>
          {(textToggleProps) => (
            <div class={styles.actions}>
              {stopsAt !== 0 && <Button variant="quiet" {...textToggleProps} />}
              {!isAwaitingPrediction && (
                <Button variant="quiet" onClick={() => setReplaying(true)}>
                  Replay
                </Button>
              )}
            </div>
          )}
        </DiagramWithText>
      </figure>
      {isReplaying && (
        <Deferred load={loadRunDialog} props={{ run, title, from: replaysFrom, onClose: () => setReplaying(false) }} />
      )}
    </div>
  );
}
