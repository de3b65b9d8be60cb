import { nearMissOf } from '#simulation/puzzles/start.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { useFocus } from '#view/ui/layout/focus.ts';
import { BoardFoot } from './board-foot.tsx';
import styles from './claiming.module.css';
import { Goal } from './goal.tsx';
import type { StageProps } from './stage-props.ts';
import { PlayedRun } from './stored-run.tsx';
import { roundTelling } from './telling.ts';

interface GoodTryProps extends StageProps {
  /** Goes on to the question, which happens by itself when the try has played to its end. */
  readonly onWatched: () => void;
}

/** Plays the round's good try in place of the player's board. */
export function GoodTry({ model, roundInPlay: { game, round, start }, onWatched }: GoodTryProps) {
  const run = useFocus<HTMLDivElement>(true);
  useShortcuts({ Escape: onWatched });
  return (
    <>
      <Goal round={round} note="Here’s an example attempt." />
      <div
        class={styles.played}
        data-diagram="board"
        ref={run}
        role="group"
        aria-label="Example attempt, followed by a question"
      >
        <PlayedRun
          game={game}
          path={nearMissOf(game, round)}
          given={start.length}
          title="Moves in this attempt"
          marks={undefined}
          evidence={round.claim?.evidence}
          telling={roundTelling(model.puzzle, round)}
          onPlayedOut={onWatched}
        />
      </div>
      <BoardFoot>
        <Button onClick={onWatched}>Go to the question</Button>
      </BoardFoot>
    </>
  );
}
