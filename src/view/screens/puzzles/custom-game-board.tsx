import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import page from '#view/features/page/board-page.module.css';
import { buildReplayBoard } from '#view/figures/play/replay-board.ts';
import { Board } from '#view/figures/stage/board.tsx';
import { describeNextChoice } from '#view/figures/stage/stage-buttons.ts';
import { isAtRoundStart } from '#simulation/puzzles/attempt.ts';
import type { BoardMove } from '#simulation/puzzles/board-moves.ts';
import type { RoundBoardProps } from './round-timeline.tsx';
import { useScenery } from './use-scenery.ts';

const REST: BoardMove = {
  index: -1,
  sentence: 'Deliver the rest',
  handles: [{ on: 'board', verb: 'Deliver the rest' }],
};

/** The board of a game that is written by hand. */
export function CustomGameBoard({
  board,
  caption,
  isPreview = false,
  showsMistake = false,
  ...stage
}: RoundBoardProps): VNode {
  const { roundInPlay, attempt } = stage;
  const { moves, shown, onMove, deliverRest } = board;
  const { replay } = attempt.play;
  const scenery = useScenery(stage);
  const now = useMemo(() => buildReplayBoard(roundInPlay.game, replay), [replay]);
  const before = isAtRoundStart(roundInPlay, attempt) ? undefined : now.before;
  const prompt = now.state.distances && before && shown === undefined && describeNextChoice(moves);
  const played = {
    shown,
    caption: (
      <>
        {caption} {prompt && <span aria-hidden="true">{prompt}</span>}
      </>
    ),
    isFrozen: showsMistake,
    moves: deliverRest ? [...moves, REST] : moves,
    onMove: (index: number): void => (index === REST.index ? deliverRest?.() : onMove(index)),
  };
  return (
    <div class={page.board} data-diagram="board" data-table="stage">
      <Board {...now} {...{ before, scenery }} {...(isPreview ? { forbidden: [] } : played)} />
    </div>
  );
}
