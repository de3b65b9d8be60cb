import { useMemo } from 'preact/hooks';
import { GrowingDiagram } from '#view/figures/play/growing-diagram.tsx';
import { runOfGame } from '#view/figures/play/game-to-run.ts';
import { hasTimeline } from '#view/figures/timeline/story.ts';
import { TimelineOfRun, type TimelineOfRunProps } from '#view/figures/timeline/replay-timeline.tsx';
import styles from './round-details.module.css';

/** Everything that has happened so far, with the latest move in view. */
export function RunHistory(props: TimelineOfRunProps) {
  if (!hasTimeline(props.game)) return <HandWrittenHistory {...props} />;
  return (
    <div class={styles.history}>
      <TimelineOfRun {...props} scrolls />
      {props.replay.moves.length === 0 && <p class="quiet">Each move will be drawn here, from top to bottom.</p>}
    </div>
  );
}

function HandWrittenHistory({ game, replay, title }: TimelineOfRunProps) {
  const run = useMemo(() => runOfGame(game, replay), [game, replay]);
  return <GrowingDiagram run={run} title={title} />;
}
