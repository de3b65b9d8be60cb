/** Recognises a guide's mistakes. It never searches or reads a round's truth, so it can't reveal which rounds are impossible. */
import type { Mistake } from '#content/puzzles/puzzle-guide.ts';
import { replayAll } from '#simulation/simulator/replay.ts';
import type { RoundInPlay } from '../round-in-play.ts';
import { testOf } from '../game-condition.ts';
import { valuesIn, type Values } from '../phrases.ts';
import { nearMissOf } from '../round-paths.ts';
import { matcherAt } from './facts.ts';
import { guidedBoard } from './guided-board.ts';
import type { Step } from './script.ts';

export interface Match {
  readonly written: Mistake;
  readonly values: Values;
}

export function mistakeAfter(play: RoundInPlay, { before, move, after }: Omit<Step, 'index'>): Match | undefined {
  const { game, round } = play;
  const mistakes = round.guide?.mistakes ?? [];
  if (mistakes.length === 0 || testOf(round.goal, game)(after)) return undefined;
  const sentence = game.say(before, move);
  const matchedBefore = matcherAt(play, before);
  const matches = matcherAt(play, after);
  for (const written of mistakes) {
    const said = written.after ? written.after.map((phrase) => valuesIn(sentence, phrase)).find(Boolean) : {};
    const known = said && matchedBefore(written.before ?? {}, said);
    const values = known && matches(written, known);
    if (values) return isIdle(play, before, move) ? undefined : { written, values };
  }
  return undefined;
}

/** A message that no longer matters can't lose a round, and the solver's check never sees it. */
function isIdle(play: RoundInPlay, state: unknown, move: unknown): boolean {
  const [handle] = play.game.handles(state, move);
  return (
    handle?.on === 'message' && guidedBoard(play, state).messages.some((each) => each.key === handle.key && each.isIdle)
  );
}

/** The first mistake of the round's example attempt, and how many moves have been made by then. */
export function exampleMistake(play: RoundInPlay): (Match & { readonly made: number }) | undefined {
  const { game, round, start } = play;
  const { states, moves } = replayAll(game.system, nearMissOf(game, round)).replay;
  for (let at = start.length; at < moves.length; at++) {
    const match = mistakeAfter(play, { before: states[at], move: moves[at], after: states[at + 1] });
    if (match) return { ...match, made: at + 1 };
  }
  return undefined;
}
