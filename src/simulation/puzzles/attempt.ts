/**
 * The rules of one attempt at a round: what each action of the player changes. This file knows nothing about screens or
 * the log.
 */
import type { ProvenRound } from '#content/compiled.ts';
import type { GuideMistake } from '#content/puzzles/puzzle-guide.ts';
import type { Reason } from '#content/puzzles/puzzle.ts';
import { startPlay, followPath, rewindPlay, playMove, type PlayState, type MovePath } from './play.ts';
import { findExampleMistake } from './guide/mistakes.ts';
import { resolveTap, groupMovesIntoTaps, type TapChoice, type Tap } from './guide/taps.ts';
import type { RoundInPlay } from './round-in-play.ts';
import { compileCondition } from './game-condition.ts';
import { isRoundImpossible } from './judge.ts';
import { lastState, type Replay } from '#simulation/simulator/replay.ts';

interface LostRun {
  readonly mistake: GuideMistake;
  readonly run: Replay<unknown, unknown>;
}

export interface RoundAttempt {
  readonly isSolved: boolean;
  readonly play: PlayState;
  /** All moves on the board, grouped as the player made them. */
  readonly taps: readonly Tap[];
  /** The runs of this visit that ended in a mistake, played out, with the latest last. */
  readonly lostRuns: readonly LostRun[];
  /** How many of the round’s hints the player has opened on this visit. */
  readonly hints: number;
  /** All other help: questions to the solver, starting from a shared link, and whatever was used on earlier visits. */
  readonly otherHelpCount: number;
  /** How often the player has called a possible round impossible, or has named the wrong obstacle. */
  readonly wrongClaims: number;
  /** Whether the player has solved the round by saying that it is impossible. */
  readonly isClaimed: boolean;
}

export type AttemptAction =
  | TapChoice
  | { readonly kind: 'goBack'; readonly length: number }
  | { readonly kind: 'follow'; readonly path: MovePath }
  | { readonly kind: 'readHint' | 'useHelp' }
  /** The player says that the round is impossible, and is shown a good try. */
  | { readonly kind: 'openClaim' }
  /** The reason is what the player has chosen or tapped. It is absent if the round offers none. */
  | { readonly kind: 'claim'; readonly reason?: Pick<Reason, 'why'> | undefined };

/** The part of an earlier attempt that is in the log. */
export interface SavedRoundAttempt {
  readonly path: MovePath;
  /** All help together. */
  readonly hints: number;
  readonly wrongClaims: number;
}

export function startRoundAttempt(
  roundInPlay: RoundInPlay,
  kept: SavedRoundAttempt = { path: roundInPlay.start, hints: 0, wrongClaims: 0 },
) {
  const play = startPlay(roundInPlay.game.system, kept.path);
  const attempt: RoundAttempt = {
    isSolved: false,
    play,
    taps: groupMovesIntoTaps(roundInPlay, play.replay),
    lostRuns: [],
    // The log doesn't say which kind of help was used, so a hint only opens on a tap.
    hints: 0,
    otherHelpCount: kept.hints,
    wrongClaims: kept.wrongClaims,
    isClaimed: false,
  };
  return withLostRun(roundInPlay, attempt);
}

/**
 * An attempt that begins with the moves from a shared link. If they solve the round, it begins at the start instead, because
 * there would be nothing left to play.
 */
export function startSharedAttempt(roundInPlay: RoundInPlay, path: MovePath): RoundAttempt {
  const { round, game } = roundInPlay;
  const attempt = startRoundAttempt(roundInPlay, { path, hints: 0, wrongClaims: 0 });
  const isSolution = compileCondition(round.goal, game)(lastState(attempt.play.replay));
  return path.length === 0 || isSolution || isAtRoundStart(roundInPlay, attempt)
    ? startRoundAttempt(roundInPlay)
    : { ...attempt, otherHelpCount: 1 };
}

export const getSolutionPath = ({ truth }: ProvenRound): MovePath => (truth.kind === 'possible' ? truth.path : []);

export function applyAttemptAction(
  roundInPlay: RoundInPlay,
  attempt: RoundAttempt,
  action: AttemptAction,
): RoundAttempt {
  const { round, game } = roundInPlay;
  if (attempt.isSolved) return attempt;
  const after = (play: PlayState, taps: readonly Tap[]): RoundAttempt =>
    withLostRun(roundInPlay, {
      ...attempt,
      play,
      taps,
      isSolved: compileCondition(round.goal, game)(lastState(play.replay)),
    });
  switch (action.kind) {
    case 'move':
    case 'singleMoves':
    case 'action': {
      const tap = resolveTap(roundInPlay, attempt.play.replay, action, findLosingTap(attempt) !== undefined);
      if (tap.moves.length === 0) return attempt;
      const play = tap.moves.reduce((before, index) => playMove(game.system, before, index), attempt.play);
      return after(play, [...attempt.taps, tap]);
    }
    case 'goBack': {
      const play = rewindPlay(attempt.play, action.length);
      const kept = attempt.taps.filter(({ from, moves }) => from + moves.length <= action.length);
      return after(play, groupMovesIntoTaps(roundInPlay, play.replay, kept));
    }
    case 'follow': {
      const play = followPath(game.system, attempt.play, action.path);
      return after(play, groupMovesIntoTaps(roundInPlay, play.replay));
    }
    case 'readHint':
      return { ...attempt, hints: Math.min(round.hints.length, attempt.hints + 1) };
    case 'useHelp':
      return { ...attempt, otherHelpCount: attempt.otherHelpCount + 1 };
    // This counts before any answer, because otherwise one could study the try for free and then back out.
    case 'openClaim':
      return { ...attempt, wrongClaims: attempt.wrongClaims + (isRoundImpossible(round) ? 0 : 1) };
    case 'claim':
      return isRoundImpossible(round) && action.reason?.why === undefined
        ? { ...attempt, isSolved: true, isClaimed: true }
        : { ...attempt, wrongClaims: attempt.wrongClaims + 1 };
  }
}

/** The tap that made the first mistake. Later ones don't count, because the attempt was already lost. */
export const findLosingTap = ({ taps }: RoundAttempt): Tap | undefined => taps.find(({ mistake }) => mistake);

/** The run with the moves that play out the mistake of its last tap. */
export const playOutMistake = ({ game }: RoundInPlay, { play, taps }: RoundAttempt): Replay<unknown, unknown> =>
  (taps.at(-1)?.mistake?.playsOut ?? []).reduce((before, index) => playMove(game.system, before, index), play).replay;

function withLostRun(roundInPlay: RoundInPlay, attempt: RoundAttempt): RoundAttempt {
  const mistake = attempt.taps.at(-1)?.mistake?.written;
  if (!mistake) return attempt;
  const others = attempt.lostRuns.filter((lost) => lost.mistake !== mistake);
  return { ...attempt, lostRuns: [...others, { mistake, run: playOutMistake(roundInPlay, attempt) }] };
}

/** The player's latest run that hit the same obstacle as the round's example attempt. */
export function findBlockedRun(
  roundInPlay: RoundInPlay,
  { lostRuns }: RoundAttempt,
): Replay<unknown, unknown> | undefined {
  const obstacle = lostRuns.length > 0 && findExampleMistake(roundInPlay)?.written.why;
  return lostRuns.findLast(({ mistake }) => mistake.why === obstacle)?.run;
}

/** Whether the board is in the position in which the round opens. */
export const isAtRoundStart = ({ start }: RoundInPlay, { play }: RoundAttempt): boolean =>
  play.replay.indexes.join() === start.join();

/** How many of the moves on the board are those that the round opened with, and that the player has not taken back. */
export function countOpeningMoves({ start }: RoundInPlay, { play }: RoundAttempt): number {
  const parting = start.findIndex((index, position) => play.replay.indexes[position] !== index);
  return parting < 0 ? start.length : parting;
}

export const countHelpUsed = ({ hints, otherHelpCount }: RoundAttempt): number => hints + otherHelpCount;
