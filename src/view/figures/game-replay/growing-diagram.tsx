import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import type { Run } from '#content/figures/figure.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { DiagramWithText } from '#view/figures/run-player/diagram-with-text.tsx';
import styles from './history.module.css';

interface GrowingDiagramProps {
  readonly run: Run;
  readonly title: string;
}

/** Shows everything that has happened so far. The diagram grows downwards and keeps the latest event in view. */
export function GrowingDiagram({ run, title }: GrowingDiagramProps) {
  const [chosenIndex, setChosenIndex] = useState<number | null>(null);
  useLayoutEffect(() => setChosenIndex(null), [run]);
  const latestIndex = useMemo(() => findLatestEventIndex(run), [run]);
  if (run.events.length === 0) return <p class="quiet">Each move will be drawn here, from top to bottom.</p>;
  const chosenEvent = chosenIndex === null ? undefined : run.events[chosenIndex];
  const caption = chosenEvent && <p class={styles.says}>{markupToPlainText(chosenEvent.text)}</p>;
  return (
    <div class={styles.diagram}>
      <DiagramWithText
        run={run}
        title={title}
        selected={chosenIndex ?? latestIndex}
        onSelect={setChosenIndex}
        caption={caption}
      >
        {(textToggleProps) => (
          <div class={styles.under}>
            <Button variant="quiet" {...textToggleProps} />
          </div>
        )}
      </DiagramWithText>
    </div>
  );
}

/** Finds the event that the last move added, which is the one that ends last. */
function findLatestEventIndex({ events }: Run): number {
  const endTimes = events.map((event) => (event.kind === 'message' ? event.arrives : event.at));
  return endTimes.lastIndexOf(Math.max(...endTimes));
}
