import { useMemo } from 'preact/hooks';
import { GrowingDiagram } from '#view/figures/game-replay/growing-diagram.tsx';
import { gameToRun } from '#view/figures/game-replay/game-to-run.ts';
import { hasTimeline } from '#view/figures/timeline/events.ts';
import { ReplayTimeline, type ReplayTimelineProps } from '#view/figures/timeline/replay-timeline.tsx';
import styles from './round-details.module.css';

/** Shows everything that has happened so far, with the latest move in view. */
export function RunHistory(props: ReplayTimelineProps) {
  if (!hasTimeline(props.game)) return <CustomGameHistory {...props} />;
  return (
    <div class={styles.history}>
      <ReplayTimeline {...props} scrolls />
      {props.replay.moves.length === 0 && <p class="quiet">Each move will be drawn here, from top to bottom.</p>}
    </div>
  );
}

function CustomGameHistory({ game, replay, title }: ReplayTimelineProps) {
  const run = useMemo(() => gameToRun(game, replay), [game, replay]);
  return <GrowingDiagram run={run} title={title} />;
}
