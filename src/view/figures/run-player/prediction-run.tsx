import type { Run } from '#content/figures/figure.ts';
import { RunView } from './run-view.tsx';
import { useRunPlayer } from './use-run-player.ts';

interface PredictionRunProps {
  readonly run: Run;
  readonly title: string;
  /** How many events to show until the question has been answered. */
  readonly shownBefore: number;
  /** After the answer, the rest of the run is drawn and can be replayed. */
  readonly isAnswered: boolean;
}

/** The diagram for a "What happens next?" question in a check. The screen renders the options separately. */
export function PredictionRun({ run, title, shownBefore, isAnswered }: PredictionRunProps) {
  const player = useRunPlayer(run.events.length, isAnswered ? run.events.length : shownBefore);
  return <RunView run={run} title={title} player={player} isPlayable={isAnswered} />;
}
