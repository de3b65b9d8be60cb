import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import type { Run } from '#content/figures/figure.ts';
import { plainText } from '#content/text/markup.ts';
import { Button } from '#ui/controls/button.tsx';
import { DiagramWithText } from '#figures/player/diagram-with-text.tsx';
import css from './history.module.css';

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
  const caption = chosenEvent && <p class={css.says}>{plainText(chosenEvent.text)}</p>;
  return (
    <div class={css.diagram}>
      <DiagramWithText run={run} title={title} selected={chosen ?? latest} onSelect={setChosen} caption={caption}>
        {(textSwitch) => (
          <div class={css.under}>
            <Button variant="quiet" {...textSwitch} />
          </div>
        )}
      </DiagramWithText>
    </div>
  );
}

/** The event that the last move has added. Messages that are still under way do not count. */
function latestOf({ events }: Run): number | null {
  const endOf = (event: Run['events'][number]): number => {
    if (event.kind !== 'message') return event.at;
    return event.isUnderWay ? -1 : event.arrives;
  };
  const ends = events.map(endOf);
  const last = Math.max(...ends);
  return last < 0 ? null : ends.lastIndexOf(last);
}
