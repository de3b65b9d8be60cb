import { useMemo } from 'preact/hooks';
import { finalBoard, type FinalBoard } from '#view/figures/play/final-board.ts';
import type { BoardMarking } from '#view/figures/play/marks.ts';
import { formattedCount } from '#view/figures/proof/proof-text.ts';
import { Board } from '#view/figures/stage/board.tsx';
import { Forbidden } from '#view/figures/stage/move-menu.tsx';
import { withoutSpareRoom } from '#view/figures/stage/scenery.ts';
import { hasTimeline } from '#view/figures/timeline/story.ts';
import { TimelineOfRun } from '#view/figures/timeline/replay-timeline.tsx';
import { blockedRun } from '#simulation/puzzles/attempt.ts';
import { goalParts, isClaimRight } from '#simulation/puzzles/judge.ts';
import { nearMissOf } from '#simulation/puzzles/round-paths.ts';
import { replayAll } from '#simulation/simulator/replay.ts';
import { useMedia } from '#view/ui/layout/use-media-query.ts';
import { endingMarks } from './ending-marks.ts';
import { GoalParts } from './round-goal.tsx';
import styles from './puzzle-screen.module.css';
import { RunHistory } from './run-history.tsx';
import type { StageProps } from './stage-props.ts';
import { roundTelling } from './timeline-options.ts';
import { useScenery } from './use-scenery.ts';

/** The run on which a round ends, which is the player's own or, after a right claim, the one that the claim showed. */
export function LastPicture(stage: StageProps) {
  const { model, roundInPlay, attempt } = stage;
  const { round, game } = roundInPlay;
  const replay = useMemo(
    () =>
      round.nearMiss && isClaimRight(round)
        ? (blockedRun(roundInPlay, attempt) ?? replayAll(game.system, nearMissOf(game, round)).replay)
        : attempt.play.replay,
    [game, attempt],
  );
  const board = useMemo(() => finalBoard(game, replay, round.evidence), [replay]);
  const { state, leftOut, refused } = board;
  const marks = endingMarks(round, board, model.puzzle.hides);
  const isOnStage = !hasTimeline(game);
  const isTall = useMedia('(min-width: 600px) and (min-height: 1000px) and (orientation: portrait)');
  const telling = roundTelling(model.puzzle, round);
  return (
    <div class={styles.final} data-diagram="board">
      {isOnStage ? (
        <LastStage {...stage} state={state} marks={marks} />
      ) : (
        <TimelineOfRun
          {...{ game, replay, telling }}
          ending={{ state, marks, highlights: telling.highlights }}
          title="The whole run"
          scrolls
        />
      )}
      <Forbidden moves={refused} />
      {marks.pieces.length === 0 && !telling.highlights && <GoalParts parts={goalParts(game, round, replay)} />}
      {isOnStage && leftOut > 0 && <p>{formattedCount(leftOut, 'other message')} still on the way</p>}
      {isOnStage && isTall && (
        <aside class={styles.history} aria-label="Messages over time">
          <RunHistory {...{ game, replay, telling }} title="The whole run" />
        </aside>
      )}
    </div>
  );
}

interface LastStageProps extends StageProps, Pick<FinalBoard, 'state'> {
  readonly marks: BoardMarking;
}

function LastStage({ state, marks, ...stage }: LastStageProps) {
  const played = useScenery(stage);
  const scenery = useMemo(() => withoutSpareRoom(played), [played]);
  return <Board state={state} scenery={scenery} marks={marks} />;
}
