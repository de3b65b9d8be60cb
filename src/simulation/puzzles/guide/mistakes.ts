/** Recognises a guide's mistakes. It never searches or reads a round's truth, so it can't reveal which rounds are impossible. */
import type { GuideMistake } from '#content/puzzles/puzzle-guide.ts';
import { replayAll } from '#simulation/simulator/replay.ts';
import type { RoundInPlay } from '../round-in-play.ts';
import { compileCondition } from '../game-condition.ts';
import { matchPhrase, type PhraseValues } from '../phrases.ts';
import { resolveNearMissPath } from '../round-paths.ts';
import { createPositionMatcher } from './facts.ts';
import { buildGuidedBoard } from './guided-board.ts';
import type { GuideStep } from './script.ts';

export interface MistakeMatch {
  readonly written: GuideMistake;
  readonly values: PhraseValues;
}

export function findMistakeAfterMove(
  play: RoundInPlay,
  { before, move, after }: Omit<GuideStep, 'index'>,
): MistakeMatch | undefined {
  const { game, round } = play;
  const mistakes = round.guide?.mistakes ?? [];
  if (mistakes.length === 0 || compileCondition(round.goal, game)(after)) return undefined;
  const sentence = game.describeMove(before, move);
  const matchedBefore = createPositionMatcher(play, before);
  const matches = createPositionMatcher(play, after);
  for (const written of mistakes) {
    const said = written.after ? written.after.map((phrase) => matchPhrase(sentence, phrase)).find(Boolean) : {};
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
    handle?.on === 'message' &&
    buildGuidedBoard(play, state).messages.some((each) => each.key === handle.key && each.isIdle)
  );
}

/** The first mistake of the round's example attempt, and how many moves have been made by then. */
export function findExampleMistake(play: RoundInPlay): (MistakeMatch & { readonly made: number }) | undefined {
  const { game, round, start } = play;
  const { states, moves } = replayAll(game.system, resolveNearMissPath(game, round)).replay;
  for (let at = start.length; at < moves.length; at++) {
    const match = findMistakeAfterMove(play, { before: states[at], move: moves[at], after: states[at + 1] });
    if (match) return { ...match, made: at + 1 };
  }
  return undefined;
}
