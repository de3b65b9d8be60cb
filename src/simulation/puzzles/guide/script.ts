/** Makes the moves that a guide names by their sentences. */
import type { RoundInPlay } from '../round-in-play.ts';
import { testOf } from '../game-condition.ts';
import { valuesIn, type Values } from '../phrases.ts';

export interface Step {
  readonly index: number;
  readonly before: unknown;
  readonly move: unknown;
  readonly after: unknown;
}

export interface Script {
  readonly steps: readonly Step[];
  /** With the values that the sentences supplied. */
  readonly values: Values;
}

/** Returns `undefined` if there's no such move, or if it breaks a limit of the round without reaching the goal. */
export function stepAt({ game, round }: RoundInPlay, before: unknown, index: number): Step | undefined {
  const move = game.system.moves(before)[index];
  if (move === undefined) return undefined;
  const after = game.system.apply(before, move);
  return game.isWithin(after) || testOf(round.goal, game)(after) ? { index, before, move, after } : undefined;
}

/** It skips a phrase that names no possible move, and stops at the goal. */
export function runScript(play: RoundInPlay, from: unknown, phrases: readonly string[], known: Values = {}): Script {
  const isGoal = testOf(play.round.goal, play.game);
  const steps: Step[] = [];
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
  known: Values,
): { readonly step: Step; readonly values: Values } | undefined {
  for (const [index, move] of play.game.system.moves(state).entries()) {
    const values = valuesIn(play.game.say(state, move), phrase, known);
    const step = values && stepAt(play, state, index);
    if (values && step) return { step, values };
  }
  return undefined;
}
