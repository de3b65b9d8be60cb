import type { ComponentChildren } from 'preact';
import type { BoardMove } from '#figures/play/board-move.ts';
import type { BoardOfReplay } from '#figures/play/board-of-replay.ts';
import type { StageProps } from './stage-props.ts';
import { useMemo } from 'preact/hooks';
import page from '#features/page/board-page.module.css';
import { budgetIn, faultsOf, timersLeft } from '#figures/timeline/budgets.ts';
import { storyOf, withReceivers } from '#figures/timeline/story.ts';
import { TimelineBoard } from '#figures/timeline/timeline-board.tsx';
import { whatToTap } from '#figures/timeline/tray-buttons.ts';
import { givenMoves } from '#puzzles/attempt.ts';
import { lastState } from '#simulator/replay.ts';
import { Button } from '#ui/controls/button.tsx';
import styles from './puzzle-screen.module.css';
import { tellingOf } from './telling.ts';

export interface RoundBoardProps extends StageProps {
  readonly board: BoardOfReplay & {
    readonly moves: readonly BoardMove[];
    readonly shown: number | undefined;
    readonly onMove: (index: number) => void;
  };
  /** What the round is about, for as long as it stands at its opening. */
  readonly opening: ComponentChildren;
  /** The offer of a guess, and later what has just happened. */
  readonly caption: ComponentChildren;
  /** Absent while something is left to decide. */
  readonly letArrive: (() => void) | undefined;
}

/** The board of a round on a protocol. */
export function RoundTimeline({
  model: { puzzle },
  roundInPlay,
  attempt,
  board,
  opening,
  caption,
  letArrive,
}: RoundBoardProps) {
  const { game } = roundInPlay;
  const { replay } = attempt.play;
  const story = useMemo(() => withReceivers(storyOf(game, replay, tellingOf(puzzle))), [game, replay]);
  const faults = faultsOf(game);
  const setting = { faults, hides: puzzle.hides ?? [], showsDisk: faults.includes('crash') };
  // In many rounds, only the first move brings a message.
  const isBeginning = replay.moves.length <= Math.max(1, givenMoves(roundInPlay, attempt));
  return (
    <>
      {opening && (
        <div class={styles.opening} role="note" aria-label="The story">
          {opening}
        </div>
      )}
      <div class={page.board} data-diagram="board" data-table="timeline">
        <TimelineBoard {...board} {...{ story, setting, caption }} budget={budgetIn(lastState(replay))}>
          <div class={styles.aboveTray}>
            {isBeginning && <b aria-hidden="true">{whatToTap(board)}</b>}
            {timersLeft(game, lastState(replay))}
            {letArrive && <Button onClick={letArrive}>Deliver the rest</Button>}
          </div>
        </TimelineBoard>
      </div>
    </>
  );
}
