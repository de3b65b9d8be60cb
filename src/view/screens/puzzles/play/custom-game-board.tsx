import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import pageStyles from '#view/features/page/board-page.module.css';
import { buildReplayBoard } from '#view/figures/game-replay/replay-board.ts';
import { Board } from '#view/figures/board/board.tsx';
import { describeNextChoice } from '#view/figures/board/stage-buttons.ts';
import { isAtRoundStart } from '#simulation/puzzles/attempt.ts';
import type { RoundBoardProps } from './round-timeline.tsx';
import { useFixedLayout } from './use-fixed-layout.ts';

/** The board for a hand-written game, as opposed to one that runs a protocol. */
export function CustomGameBoard({
  board,
  caption,
  isPreview = false,
  showsMistake = false,
  ...stageProps
}: RoundBoardProps): VNode {
  const { roundInPlay, attempt } = stageProps;
  const { moves, hintedMove, onMove, deliverRest } = board;
  const { replay } = attempt.play;
  const fixedLayout = useFixedLayout(stageProps);
  const replayBoard = useMemo(() => buildReplayBoard(roundInPlay.game, replay), [replay]);
  const previousBoardState = isAtRoundStart(roundInPlay, attempt) ? undefined : replayBoard.before;
  // Only a game that's played on a site map has `distances`. It prompts for the next choice, unless a hint is showing.
  const siteMapPrompt =
    replayBoard.state.distances && previousBoardState && hintedMove === undefined && describeNextChoice(moves);
  const liveBoardProps = {
    hintedMove,
    caption: (
      <>
        {caption} {siteMapPrompt && <span aria-hidden="true">{siteMapPrompt}</span>}
      </>
    ),
    isFrozen: showsMistake,
    moves: deliverRest ? [...moves, deliverRest] : moves,
    onMove,
  };
  return (
    <div class={pageStyles.board} data-diagram="board" data-table="stage">
      <Board
        {...replayBoard}
        {...{ before: previousBoardState, fixedLayout }}
        {...(isPreview ? { forbidden: [] } : liveBoardProps)}
      />
    </div>
  );
}
