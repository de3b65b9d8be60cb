/**
 * Detects the mistakes that a guide describes. It never searches or reads a round's `truth`, so it can't reveal which
 * rounds are impossible.
 */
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
  /** The mistake as it's defined in the guide. */
  readonly definition: GuideMistake;
  readonly values: PhraseValues;
}

/**
 * Returns the first of the guide's mistakes that matches this move. A move that reaches the goal, or acts on an idle
 * message, is never a mistake.
 */
export function findMistakeAfterMove(
  roundInPlay: RoundInPlay,
  { before, move, after }: Omit<GuideStep, 'index'>,
): MistakeMatch | undefined {
  const { game, round } = roundInPlay;
  const mistakes = round.guide?.mistakes ?? [];
  if (mistakes.length === 0 || compileCondition(round.goal, game)(after)) return undefined;
  const sentence = game.describeMove(before, move);
  const matchBefore = createPositionMatcher(roundInPlay, before);
  const matchAfter = createPositionMatcher(roundInPlay, after);
  for (const mistake of mistakes) {
    // Match the move, then the position before it, then the position after it, passing placeholder values along.
    const moveValues = mistake.after ? mistake.after.map((phrase) => matchPhrase(sentence, phrase)).find(Boolean) : {};
    const valuesBefore = moveValues && matchBefore(mistake.before ?? {}, moveValues);
    const values = valuesBefore && matchAfter(mistake, valuesBefore);
    if (values) return isIdleMessageMove(roundInPlay, before, move) ? undefined : { definition: mistake, values };
  }
  return undefined;
}

/**
 * An idle message can't change anything, so a move on one can't lose a round. The solver's check of the guide never
 * sees such a move either.
 */
function isIdleMessageMove(roundInPlay: RoundInPlay, state: unknown, move: unknown): boolean {
  const [handle] = roundInPlay.game.listMoveHandles(state, move);
  return (
    handle?.on === 'message' &&
    buildGuidedBoard(roundInPlay, state).messages.some((message) => message.key === handle.key && message.isIdle)
  );
}

/**
 * Finds the first mistake in the round's example attempt. `moveCount` is the number of moves up to and including it.
 */
export function findExampleMistake(
  roundInPlay: RoundInPlay,
): (MistakeMatch & { readonly moveCount: number }) | undefined {
  const { game, round, start } = roundInPlay;
  const { states, moves } = replayAll(game.system, resolveNearMissPath(game, round)).replay;
  for (let index = start.length; index < moves.length; index++) {
    const match = findMistakeAfterMove(roundInPlay, {
      before: states[index],
      move: moves[index],
      after: states[index + 1],
    });
    if (match) return { ...match, moveCount: index + 1 };
  }
  return undefined;
}
