import { useId, useMemo } from 'preact/hooks';
import type { PuzzleSummary } from '#content/compiled.ts';
import { Board } from '#figures/stage/board.tsx';
import { finalBoard } from '#figures/play/final-board.ts';
import { formattedCount } from '#figures/proof/proof-words.ts';
import { Forbidden } from '#figures/stage/move-menu.tsx';
import { withoutSpareRoom } from '#figures/stage/scenery.ts';
import { Prose } from '#figures/prose.tsx';
import { goalParts, isClaimRight } from '#puzzles/judge.ts';
import { nearMissOf } from '#puzzles/start.ts';
import { lastState, replayAll } from '#simulator/replay.ts';
import { Button } from '#ui/controls/button.tsx';
import { Foot } from '#ui/layout/foot.tsx';
import { givenMoves, helpIn } from '#puzzles/attempt.ts';
import { endingMarks } from './ending-marks.ts';
import { GoalParts } from './goal.tsx';
import { GuessVerdict } from './guess.tsx';
import { NextPuzzleButton } from './next-puzzle-button.tsx';
import styles from './puzzle-screen.module.css';
import { RoundDetails, type RoundDetailsProps } from './round-details.tsx';
import { roundsAfter } from './round-to-open.ts';
import type { StageProps } from './stage-props.ts';
import { useScenery } from './use-scenery.ts';
import { Verdict } from './verdict.tsx';

interface PuzzleEndProps extends RoundDetailsProps {
  readonly puzzles: readonly PuzzleSummary[];
}

/** The round is solved. The board stays, with what went wrong marked on it and the lesson below it. */
export function PuzzleEnd({ puzzles, ...props }: PuzzleEndProps) {
  const {
    model,
    roundInPlay: { round, game },
    attempt,
    puzzle,
  } = props;
  const lessonId = useId();
  const replay = useMemo(
    () =>
      round.nearMiss && isClaimRight(round)
        ? replayAll(game.system, nearMissOf(game, round)).replay
        : attempt.play.replay,
    [game, attempt],
  );
  const board = useMemo(() => finalBoard(game, replay, round.evidence), [replay]);
  const { state, leftOut, refused } = board;
  const played = useScenery(props);
  const scenery = useMemo(() => withoutSpareRoom(played), [played]);
  const marks = endingMarks(round, board, puzzle.hides);
  const later = roundsAfter(puzzle.rounds, round);
  const [next] = later;
  const required = later.find(({ isOptional }) => !isOptional);
  const { title, detail } = verdictOf(props);
  const nextButton = () => {
    if (next)
      return (
        <Button variant="go" onClick={() => void model.openRound(next)}>
          Next round
        </Button>
      );
    if (puzzle.repair)
      return (
        <Button variant="go" onClick={model.openRepair}>
          Next: you repair it
        </Button>
      );
    return <NextPuzzleButton model={model} puzzles={puzzles} />;
  };
  return (
    <>
      <Verdict
        title={title}
        isPlain={isUntried(props) || (attempt.isClaimed && attempt.wrongClaims > 0)}
        describedBy={lessonId}
      >
        {detail}
        {!attempt.isClaimed &&
          attempt.wrongClaims > 0 &&
          '\nIt counts as solved with help, because you had called it impossible.'}
      </Verdict>
      <div class={styles.final} data-wired={state.messages.length > 0 || state.trails !== undefined}>
        <Board state={state} scenery={scenery} marks={marks} />
        <Forbidden moves={refused} />
        {marks.pieces.length === 0 && <GoalParts parts={goalParts(game, round, replay)} />}
        {leftOut > 0 && <p>{formattedCount(leftOut, 'other message')} still on the way</p>}
      </div>
      <div class={styles.lesson} id={lessonId}>
        <Prose as="p" class="read" text={round.lesson ?? round.explanation[0] ?? ''} />
        <GuessVerdict model={model} />
      </div>
      <RoundDetails {...props} />
      <Foot>
        {next?.isOptional && (required ?? puzzle.repair) ? (
          <div class="buttons even">
            <Button onClick={() => (required ? void model.openRound(required) : model.openRepair())}>
              Skip the optional round
            </Button>
            {nextButton()}
          </div>
        ) : (
          nextButton()
        )}
      </Foot>
    </>
  );
}

/** Whether the player has said that it is impossible without a move of their own on the board. */
const isUntried = ({ roundInPlay, attempt }: StageProps): boolean =>
  attempt.isClaimed && attempt.play.replay.moves.length === givenMoves(roundInPlay, attempt);

function claimTitle(stage: StageProps): string {
  const { attempt } = stage;
  if (helpIn(attempt) + attempt.wrongClaims > 0) return 'Right, with help: it cannot be done';
  return isUntried(stage) ? 'Impossible, claimed without a move' : 'Right at once: it cannot be done';
}

function verdictOf(stage: StageProps) {
  const { roundInPlay, attempt } = stage;
  const { round, game } = roundInPlay;
  const { truth, outcome, nearMiss } = round;
  if (truth.kind === 'impossible')
    return {
      title: claimTitle(stage),
      detail: `A search has tried all ${formattedCount(truth.states, 'position')}.${nearMiss ? '\nHere is how a good try ends.' : ''}`,
    };
  const { replay } = attempt.play;
  // The opening of a round lies on a shortest way, so what is left of that way is the shortest from there.
  const given = givenMoves(roundInPlay, attempt);
  const moves = formattedCount(replay.moves.length - given, 'move');
  const title = outcome ?? 'Solved';
  if (replay.moves.length > truth.par)
    return { title, detail: `You took ${moves}, and the shortest way takes ${truth.par - given}.` };
  // If nothing can follow the solution, the rules fix how many moves there are, and then being short is no achievement.
  const isFixed = game.system.moves(lastState(replay)).length === 0;
  return { title, detail: `You took ${moves}${isFixed ? '' : ', and no way is shorter'}.` };
}
