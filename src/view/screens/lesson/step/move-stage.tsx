import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { counted } from '#base/counted.ts';
import { type MadeMoves, movesOfSolution } from '#content/actions/move.ts';
import type { AskOf } from '#content/step.ts';
import { boardOfReplay } from '#figures/play/board-of-replay.ts';
import { lastMoveWords } from '#figures/play/last-move-words.ts';
import { boardMoves } from '#figures/play/run-of-game.ts';
import { Board } from '#figures/stage/board.tsx';
import { focusMove, useMoveAnnouncer } from '#figures/stage/move-list.tsx';
import { testOf } from '#puzzles/condition.ts';
import { lastState, replayAll } from '#simulator/replay.ts';
import { Button } from '#ui/controls/button.tsx';
import { loadSetUp, type MoveSetUp } from './move-set-up.ts';
import { StepFrame, type StepFrameProps } from './step-frame.tsx';
import css from './step.module.css';
import type { WidgetProps } from './widget.ts';

const NO_MOVES = [] as const;

type MoveStageProps = WidgetProps<AskOf<'move'>, MadeMoves> & Pick<StepFrameProps, 'layout'>;

/** The reader makes a few moves on the stage, and the simulator says whether they have reached the goal. */
export function MoveStage(props: MoveStageProps) {
  // Even a prepared board takes several times as long to draw as the words, so these get a frame of their own.
  const [setUp, keepSetUp] = useState<MoveSetUp>();
  useEffect(() => {
    // If the protocol cannot be loaded, the app offers to reload the page, and the answer can still be shown.
    loadSetUp(props.ask).then(keepSetUp, () => {});
  }, []);
  const { picture, ...parts } = useMoves(props, setUp);
  return <StepFrame {...props} {...parts} picture={<div class={css.stage}>{picture}</div>} />;
}

/** Whoever listens has the list of moves, and is not told to tap. */
const MovesLeft = ({ count }: { readonly count: number }) => (
  <>
    You have {counted(count, 'move')}. <span aria-hidden="true">Tap an arrow, button or server.</span>
  </>
);

/** The board has the moves so far, or a failed attempt until the reader tries again, and in the end a way to the goal. */
function movesShown({ ask, answer, draft, misses }: MoveStageProps): readonly number[] {
  if (answer) return answer.isRight ? answer.given.moves : movesOfSolution(ask);
  return (draft ?? misses.at(-1))?.moves ?? NO_MOVES;
}

function useMoves(props: MoveStageProps, setUp: MoveSetUp | undefined) {
  const { ask, answer, misses, draft, onDraft, onAnswer } = props;
  const { game, start = NO_MOVES, scenery } = setUp ?? {};
  const made = movesShown(props);
  const replay = useMemo(() => game && replayAll(game.system, [...start, ...made]).replay, [game, made.join()]);
  const board = useMemo(() => game && replay && boardOfReplay(game, replay), [replay]);
  const missed = misses.at(-1)?.moves;
  const lead = useMemo(() => setUp && missed && whereItWentWrong(setUp, ask, missed), [setUp, missed?.join()]);
  const announceMove = useMoveAnnouncer();
  const hasFailed = !answer && !draft && missed !== undefined;
  const isMoving = !answer && !hasFailed;
  const hint = isMoving ? <MovesLeft count={ask.moves - made.length} /> : undefined;
  // “Try again” disappears, and the focus would otherwise fall to its neighbour, which shows the answer.
  const [retries, setRetries] = useState(0);
  useLayoutEffect(() => {
    const first = retries > 0 && game && replay && boardMoves(game, lastState(replay))[0];
    if (first) focusMove(first.index);
  }, [retries]);
  if (!game || !scenery || !replay || !board) return { picture: null, hint };

  const isGoal = testOf(ask.goal, game);
  const move = (index: number): void => {
    const moves = [...made, index];
    const after = replayAll(game.system, [...start, ...moves]).replay;
    const hasReachedGoal = isGoal(lastState(after));
    const isOver =
      hasReachedGoal || moves.length === ask.moves || boardMoves(game, lastState(after), isGoal).length === 0;
    onDraft(isOver ? undefined : { moves, hasReachedGoal });
    if (isOver) onAnswer({ moves, hasReachedGoal });
    announceMove(`${lastMoveWords(game, after)}.`);
  };
  const tryAgain = (): void => {
    onDraft({ moves: NO_MOVES, hasReachedGoal: false });
    setRetries(retries + 1);
    announceMove('The board is back at its start.');
  };
  return {
    hint,
    lead,
    // A verdict on the last attempt would be taken for one on the moves that are being made.
    mistake: isMoving ? undefined : props.mistake,
    picture: (
      <Board
        {...board}
        {...(made.length === 0 && { before: undefined, lastMove: undefined })}
        // A board that can only be looked at leaves no room for buttons, so its nodes would move with the verdict.
        moves={isMoving ? boardMoves(game, lastState(replay), isGoal) : NO_MOVES}
        onMove={move}
        scenery={scenery}
      />
    ),
    controls: made.length > 0 && <p class={css.narration}>{lastMoveWords(game, replay)}.</p>,
    confirm: hasFailed && (
      <Button variant="go" onClick={tryAgain}>
        Try again
      </Button>
    ),
  };
}

const ORDINALS = ['first', 'second', 'third', 'fourth'];

/** Names the move of a failed attempt after which no way led to the goal any more. */
function whereItWentWrong({ game, start }: MoveSetUp, ask: AskOf<'move'>, made: readonly number[]): string {
  const isGoal = testOf(ask.goal, game);
  const canWin = (state: unknown, left: number): boolean => {
    if (isGoal(state)) return true;
    if (left <= 0 || !game.isWithin(state)) return false;
    return game.system.moves(state).some((move) => canWin(game.system.apply(state, move), left - 1));
  };
  const { replay } = replayAll(game.system, [...start, ...made]);
  const [states, moves] = [replay.states.slice(start.length), replay.moves.slice(start.length)];
  const wrong = moves.findIndex((_, index) => !canWin(states[index + 1], ask.moves - index - 1));
  if (wrong < 0) return '';
  return `The goal was out of reach after your ${ORDINALS[wrong]} move, “${game.say(states[wrong], moves[wrong])}”.`;
}
