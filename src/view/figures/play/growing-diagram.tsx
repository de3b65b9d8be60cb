import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import type { Run } from '#content/figures/figure.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { DiagramWithText } from '#view/figures/player/diagram-with-text.tsx';
import styles from './history.module.css';

interface GrowingDiagramProps {
  readonly run: Run;
  readonly title: string;
}

/** Shows everything that has happened so far. The diagram grows downward, and the latest event stays in view. */
export function GrowingDiagram({ run, title }: GrowingDiagramProps) {
  const [chosen, setChosen] = useState<number | null>(null);
  useLayoutEffect(() => setChosen(null), [run]);
  const latest = useMemo(() => latestOf(run), [run]);
  if (run.events.length === 0) return <p class="quiet">Each move will be drawn here, from top to bottom.</p>;
  const chosenEvent = chosen === null ? undefined : run.events[chosen];
  const caption = chosenEvent && <p class={styles.says}>{markupToPlainText(chosenEvent.text)}</p>;
  return (
    <div class={styles.diagram}>
      <DiagramWithText run={run} title={title} selected={chosen ?? latest} onSelect={setChosen} caption={caption}>
        {(textSwitch) => (
          <div class={styles.under}>
            <Button variant="quiet" {...textSwitch} />
          </div>
        )}
      </DiagramWithText>
    </div>
  );
}

/** The event that the last move has added. */
function latestOf({ events }: Run): number {
  const ends = events.map((event) => (event.kind === 'message' ? event.arrives : event.at));
  return ends.lastIndexOf(Math.max(...ends));
}
