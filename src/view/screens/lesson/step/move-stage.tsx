import { useEffect, useMemo, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { type MoveAnswer, getSolutionMoveIndexes } from '#content/actions/move.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import { describeLastMove } from '#view/figures/play/describe-last-move.ts';
import {
  replayStepMoves,
  findMistakeFeedback,
  computeStepGoalStatus,
  buildStepBoard,
} from '#view/figures/play/step-play.ts';
import { useMoveAnnouncer } from '#view/figures/board/move-list.tsx';
import { buildStepStory } from '#view/figures/timeline/step-story.ts';
import { TimelineBoard } from '#view/figures/timeline/timeline-board.tsx';
import { TapHint } from '#view/figures/timeline/caption.tsx';
import type { MovePath } from '#simulation/puzzles/play.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import { useIsSplit } from '#view/ui/layout/use-media-query.ts';
import { prepareMoveStep, type PreparedMoveStep } from './prepare-move-step.ts';
import { StepFrame, type StepFrameProps } from './step-frame.tsx';
import styles from './step.module.css';
import type { WidgetProps } from './widget.ts';

const NO_MOVES = [] as const;

const loadStageBoard = async () => (await import('#view/figures/stage/board.tsx')).Board;

type MoveStageProps = WidgetProps<StepActionOf<'move'>, MoveAnswer> & Pick<StepFrameProps, 'layout'>;

/** The reader makes a few moves on the board, and the simulator says whether they have reached the goal. */
export function MoveStage(props: MoveStageProps) {
  // Even a prepared board takes several times as long to draw as the words, so these get a frame of their own.
  const [setUp, keepSetUp] = useState<PreparedMoveStep>();
  useEffect(() => {
    // If the protocol cannot be loaded, the app offers to reload the page, and the answer can still be shown.
    prepareMoveStep(props.ask).then(keepSetUp, () => {});
  }, []);
  const { picture, ...parts } = useMoves(props, setUp);
  return <StepFrame {...props} {...parts} diagram="board" picture={<div class={styles.stage}>{picture}</div>} />;
}

/** The board has the moves so far, or a lost attempt until the reader undoes a move, and in the end a way to the goal. */
function movesShown({ ask, answer, draft, misses }: MoveStageProps, setUp: PreparedMoveStep | undefined): MovePath {
  if (!answer) return (draft ?? misses.at(-1))?.moves ?? NO_MOVES;
  // The log may have moves that were made before the step was rewritten.
  const hasWon = answer.isRight && setUp && computeStepGoalStatus(setUp, answer.given.moves) === 'won';
  return hasWon ? answer.given.moves : getSolutionMoveIndexes(ask);
}

function useMoves(props: MoveStageProps, setUp: PreparedMoveStep | undefined): Partial<StepFrameProps> {
  const { ask, answer, misses, draft, onDraft, onAnswer } = props;
  const made = movesShown(props, setUp);
  const isLost = !answer && !draft && misses.length > 0;
  const isMoving = !answer && !isLost;
  const board = useMemo(() => setUp && buildStepBoard(setUp, made), [setUp, made.join()]);
  const story = useMemo(
    () => (setUp && board && !setUp.scenery ? buildStepStory(setUp, made, board.state) : undefined),
    [board],
  );
  const loss = useMemo(() => (setUp && isLost ? whereItWentWrong(setUp, made) : undefined), [board, isLost]);
  const announceMove = useMoveAnnouncer();
  const isSplit = useIsSplit();
  const [tapWords, setTapWords] = useState<string>();
  const movesLeft = (count: number): string =>
    count === 0 ? `Up to ${formatCount(ask.moves, 'move')}.` : `${formatCount(ask.moves - count, 'move')} left.`;
  const hint = isMoving ? movesLeft(made.length) : undefined;
  const undo = (): void => {
    onDraft({ moves: made.slice(0, -1), hasReachedGoal: false });
    announceMove(`Move undone. ${movesLeft(made.length - 1)}`);
  };
  const canUndo = !answer && made.length > 0;
  useShortcuts(canUndo ? { u: undo, z: undo } : {});
  const confirm = (
    <Button variant={isLost ? 'go' : 'plain'} isDisabled={!canUndo} onClick={undo} shortcut={isLost ? undefined : 'Z'}>
      Undo
    </Button>
  );
  if (!setUp || !board) return { hint, confirm };

  const told = (moves: MovePath): string => `${describeLastMove(setUp.game, replayStepMoves(setUp, moves))}.`;
  const move = (index: number): void => {
    const moves = [...made, index];
    const standing = computeStepGoalStatus(setUp, moves);
    const given = { moves, hasReachedGoal: standing === 'won' };
    onDraft(standing === 'open' ? given : undefined);
    if (standing !== 'open') onAnswer(given);
    announceMove(told(moves));
  };
  // A verdict on the last attempt would be taken for one on the moves that are being made.
  const parts = { hint, confirm, mistake: isMoving ? undefined : props.mistake, ...loss };
  const { scenery, setting } = setUp;
  if (scenery) {
    return {
      ...parts,
      picture: (
        <Deferred
          load={loadStageBoard}
          props={{
            ...board,
            scenery,
            moves: isMoving ? board.moves : NO_MOVES,
            onMove: move,
            caption: made.length > 0 && told(made),
          }}
        />
      ),
    };
  }
  const caption = made.length > 0 ? told(made) : <TapHint {...board} />;
  return {
    ...parts,
    picture: story && (
      <TimelineBoard
        {...board}
        {...{ story, setting, caption }}
        isOver={!isMoving}
        isWon={Boolean(answer)}
        onMove={move}
        onCaptionChange={isSplit ? setTapWords : undefined}
      />
    ),
    controls: isSplit && <p class={styles.narration}>{tapWords ?? caption}</p>,
  };
}

/** An attempt ends as soon as the goal is out of reach, so the move that the board narrates is the one that lost it. */
function whereItWentWrong(setUp: PreparedMoveStep, made: MovePath): Pick<StepFrameProps, 'lead' | 'mistake'> {
  const effect = computeStepGoalStatus(setUp, made) === 'lost' ? 'put the goal out of reach' : 'left you too few moves';
  return { lead: `Your last move ${effect}.`, mistake: { why: findMistakeFeedback(setUp, made) ?? setUp.ask.missed } };
}
