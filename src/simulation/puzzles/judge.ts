/**
 * Judges how far a player has come in a round, or whether they have rightly claimed that it cannot be done. The truth
 * was proven beforehand, so nothing here searches.
 */
import type { ProvenRound } from '#content/compiled.ts';
import type { Claim, Reason, Round } from '#content/puzzles/puzzle.ts';
import { lastState, type Replay } from '#simulation/simulator/replay.ts';
import type { Game } from './game.ts';
import { interpolateObservations, compileCondition } from './game-condition.ts';

export interface GoalPartStatus {
  /** With its current value. */
  readonly text: string;
  readonly isReached: boolean;
}

/** How far a player has come with each part of the goal after some moves. */
export function evaluateGoalParts(
  game: Game,
  { parts }: Pick<Round, 'parts'>,
  replay: Replay<unknown, unknown>,
): readonly GoalPartStatus[] {
  const state = lastState(replay);
  return parts.map(({ text, when }) => ({
    // A value that can't be measured yet is left out.
    text: interpolateObservations(text, game, state).replace(' (now ?)', ''),
    isReached: compileCondition(when, game)(state),
  }));
}

/** Whether the claim "this cannot be done" is true. A screen that says so must show the proof beside it. */
export const isRoundImpossible = ({ truth }: Pick<ProvenRound, 'truth'>): boolean => truth.kind === 'impossible';

/** The entry of a claim that answers a tap on the target with these words. */
export const findClaimFact = ({ facts }: Claim, words: string): Pick<Reason, 'why'> | undefined =>
  facts?.find(({ says }) => words.includes(says));

/** What is wrong with a tap on the rule or fact with these words. It has no `why` if the tap is right. */
export const judgeClaimAnswer = (claim: Claim, words: string): Pick<Reason, 'why'> =>
  claim.rules.find(({ text }) => text === words) ?? findClaimFact(claim, words) ?? { why: claim.otherFacts };

/** How a round was solved. */
export interface SolveStats {
  readonly hints: number;
  /** How often the player wrongly claimed that it cannot be done. */
  readonly wrongClaims: number;
}

/**
 * A clean solve uses no hints and makes no wrong claim. Wrong moves and stepping back are fine, because they are part
 * of playing.
 */
export const isCleanSolve = ({ hints, wrongClaims }: SolveStats): boolean => hints === 0 && wrongClaims === 0;
