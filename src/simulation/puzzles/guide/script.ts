/** Makes the moves that a guide names by their sentences. */
import type { RoundInPlay } from '../round-in-play.ts';
import { compileCondition } from '../game-condition.ts';
import { matchPhrase, type PhraseValues } from '../phrases.ts';

export interface GuideStep {
  readonly index: number;
  readonly before: unknown;
  readonly move: unknown;
  readonly after: unknown;
}

export interface GuideScriptResult {
  readonly steps: readonly GuideStep[];
  /** With the values that the sentences supplied. */
  readonly values: PhraseValues;
}

/** Returns `undefined` if there's no such move, or if it breaks a limit of the round without reaching the goal. */
export function tryGuideStep({ game, round }: RoundInPlay, before: unknown, index: number): GuideStep | undefined {
  const move = game.system.moves(before)[index];
  if (move === undefined) return undefined;
  const after = game.system.apply(before, move);
  return game.isWithin(after) || compileCondition(round.goal, game)(after) ? { index, before, move, after } : undefined;
}

/** It skips a phrase that names no possible move, and stops at the goal. */
export function runGuideScript(
  play: RoundInPlay,
  from: unknown,
  phrases: readonly string[],
  known: PhraseValues = {},
): GuideScriptResult {
  const isGoal = compileCondition(play.round.goal, play.game);
  const steps: GuideStep[] = [];
  let state = from;
  let values = known;
  for (const phrase of phrases) {
    const found = isGoal(state) ? undefined : stepSaying(play, state, phrase, values);
    if (!found) continue;
    steps.push(found.step);
    [state, values] = [found.step.after, found.values];
  }
  return { steps, values };
}

function stepSaying(
  play: RoundInPlay,
  state: unknown,
  phrase: string,
  known: PhraseValues,
): { readonly step: GuideStep; readonly values: PhraseValues } | undefined {
  for (const [index, move] of play.game.system.moves(state).entries()) {
    const values = matchPhrase(play.game.describeMove(state, move), phrase, known);
    const step = values && tryGuideStep(play, state, index);
    if (values && step) return { step, values };
  }
  return undefined;
}
