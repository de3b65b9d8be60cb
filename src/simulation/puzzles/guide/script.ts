/** Plays a guide's script, which is a list of phrases. Each phrase selects the move whose description it matches. */
import type { RoundInPlay } from '../round-in-play.ts';
import { compileCondition } from '../game-condition.ts';
import { matchPhrase, type PhraseValues } from '../phrases.ts';

/** One move, with the states around it. */
export interface GuideStep {
  /** The move's index among those possible in `before`. */
  readonly index: number;
  readonly before: unknown;
  readonly move: unknown;
  readonly after: unknown;
}

export interface GuideScriptResult {
  readonly steps: readonly GuideStep[];
  /** The initial placeholder values, plus those captured from the moves' sentences. */
  readonly values: PhraseValues;
}

/**
 * Applies the move at `index`. Returns `undefined` if there's no such move, or if it exceeds the round's limits without
 * reaching the goal.
 */
export function tryGuideStep({ game, round }: RoundInPlay, before: unknown, index: number): GuideStep | undefined {
  const move = game.system.moves(before)[index];
  if (move === undefined) return undefined;
  const after = game.system.apply(before, move);
  return game.isWithin(after) || compileCondition(round.goal, game)(after) ? { index, before, move, after } : undefined;
}

/**
 * Plays the move that matches each phrase in turn. Skips phrases that match no possible move, and stops at the goal.
 */
export function runGuideScript(
  roundInPlay: RoundInPlay,
  startState: unknown,
  phrases: readonly string[],
  placeholderValues: PhraseValues = {},
): GuideScriptResult {
  const isGoal = compileCondition(roundInPlay.round.goal, roundInPlay.game);
  const steps: GuideStep[] = [];
  let state = startState;
  let values = placeholderValues;
  for (const phrase of phrases) {
    const match = isGoal(state) ? undefined : findStepByPhrase(roundInPlay, state, phrase, values);
    if (!match) continue;
    steps.push(match.step);
    [state, values] = [match.step.after, match.values];
  }
  return { steps, values };
}

function findStepByPhrase(
  roundInPlay: RoundInPlay,
  state: unknown,
  phrase: string,
  placeholderValues: PhraseValues,
): { readonly step: GuideStep; readonly values: PhraseValues } | undefined {
  for (const [index, move] of roundInPlay.game.system.moves(state).entries()) {
    const values = matchPhrase(roundInPlay.game.describeMove(state, move), phrase, placeholderValues);
    const step = values && tryGuideStep(roundInPlay, state, index);
    if (values && step) return { step, values };
  }
  return undefined;
}
