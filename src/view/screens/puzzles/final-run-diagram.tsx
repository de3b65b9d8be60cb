import { useMemo } from 'preact/hooks';
import { buildFinalBoard, type FinalBoard } from '#view/figures/play/final-board.ts';
import type { BoardMarking } from '#view/figures/play/marks.ts';
import { formatLargeCount } from '#view/figures/proof/proof-text.ts';
import { Board } from '#view/figures/stage/board.tsx';
import { ForbiddenMoveList } from '#view/figures/stage/move-menu.tsx';
import { withoutReservedSpace } from '#view/figures/stage/scenery.ts';
import { hasTimeline } from '#view/figures/timeline/story.ts';
import { ReplayTimeline } from '#view/figures/timeline/replay-timeline.tsx';
import { findBlockedRun } from '#simulation/puzzles/attempt.ts';
import { evaluateGoalParts, isRoundImpossible } from '#simulation/puzzles/judge.ts';
import { resolveNearMissPath } from '#simulation/puzzles/round-paths.ts';
import { replayAll } from '#simulation/simulator/replay.ts';
import { useMediaQuery } from '#view/ui/layout/use-media-query.ts';
import { getEndingMarks } from './ending-marks.ts';
import { GoalChecklist } from './round-goal.tsx';
import styles from './puzzle-screen.module.css';
import { RunHistory } from './run-history.tsx';
import type { PuzzleStageProps } from './stage-props.ts';
import { getRoundTimelineOptions } from './timeline-options.ts';
import { useScenery } from './use-scenery.ts';

/** The run on which a round ends, which is the player's own or, after a right claim, the one that the claim showed. */
export function FinalRunDiagram(stage: PuzzleStageProps) {
  const { model, roundInPlay, attempt } = stage;
  const { round, game } = roundInPlay;
  const replay = useMemo(
    () =>
      round.nearMiss && isRoundImpossible(round)
        ? (findBlockedRun(roundInPlay, attempt) ?? replayAll(game.system, resolveNearMissPath(game, round)).replay)
        : attempt.play.replay,
    [game, attempt],
  );
  const board = useMemo(() => buildFinalBoard(game, replay, round.evidence), [replay]);
  const { state, leftOut, refused } = board;
  const marks = getEndingMarks(round, board, model.puzzle.hides);
  const isOnStage = !hasTimeline(game);
  const isTall = useMediaQuery('(min-width: 600px) and (min-height: 1000px) and (orientation: portrait)');
  const telling = getRoundTimelineOptions(model.puzzle, round);
  return (
    <div class={styles.final} data-diagram="board">
      {isOnStage ? (
        <LastStage {...stage} state={state} marks={marks} />
      ) : (
        <ReplayTimeline
          {...{ game, replay, telling }}
          ending={{ state, marks, highlights: telling.highlights }}
          title="The whole run"
          scrolls
        />
      )}
      <ForbiddenMoveList moves={refused} />
      {marks.pieces.length === 0 && !telling.highlights && (
        <GoalChecklist parts={evaluateGoalParts(game, round, replay)} />
      )}
      {isOnStage && leftOut > 0 && <p>{formatLargeCount(leftOut, 'other message')} still on the way</p>}
      {isOnStage && isTall && (
        <aside class={styles.history} aria-label="Messages over time">
          <RunHistory {...{ game, replay, telling }} title="The whole run" />
        </aside>
      )}
    </div>
  );
}

interface LastStageProps extends PuzzleStageProps, Pick<FinalBoard, 'state'> {
  readonly marks: BoardMarking;
}

function LastStage({ state, marks, ...stage }: LastStageProps) {
  const played = useScenery(stage);
  const scenery = useMemo(() => withoutReservedSpace(played), [played]);
  return <Board state={state} scenery={scenery} marks={marks} />;
}
