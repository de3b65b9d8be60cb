import type { Run } from '#content/figures/figure.ts';
import { RunView } from './run-view.tsx';
import { useRunPlayer } from './use-run-player.ts';

interface RunBeforeAnswerProps {
  readonly run: Run;
  readonly title: string;
  /** How many events are shown before the answer. */
  readonly shownBefore: number;
  /** After the answer, the rest of the run is drawn and can be replayed. */
  readonly isAnswered: boolean;
}

/** The diagram for the check question "What happens next?". The screen shows the options. */
export function PredictionRun({ run, title, shownBefore, isAnswered }: RunBeforeAnswerProps) {
  const player = useRunPlayer(run.events.length, isAnswered ? run.events.length : shownBefore);
  return <RunView run={run} title={title} player={player} isPlayable={isAnswered} />;
}
