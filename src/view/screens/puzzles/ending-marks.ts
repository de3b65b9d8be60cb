import type { ProvenRound } from '#content/compiled.ts';
import type { FinalBoard } from '#view/figures/play/final-board.ts';
import type { BoardMarking } from '#view/figures/play/marks.ts';
import { buildNodeTags, formatTagWithOwner } from '#view/figures/board/node-tags.ts';
import { isRoundImpossible, judgeClaimAnswer } from '#simulation/puzzles/judge.ts';

/**
 * What the final board of a round points at. After a right claim with facts, these are those that it accepts, so that
 * the ending cannot contradict the question. `hides` are those of the puzzle.
 */
export function getEndingMarks(
  round: ProvenRound,
  { state, senders }: FinalBoard,
  hides: readonly string[] | undefined,
): BoardMarking {
  const { claim, marks = [], causes = [] } = round;
  const meaning = isRoundImpossible(round) ? 'safe' : 'broken';
  if (meaning === 'broken' || !claim?.facts) return { pieces: marks, causes: { pieces: causes, senders }, meaning };
  const facts = state.nodes.flatMap((node) =>
    buildNodeTags(node, undefined, claim.hides ?? hides ?? [], []).flatMap(
      (tag) => formatTagWithOwner(node.name, tag) ?? [],
    ),
  );
  return { pieces: facts.filter((words) => judgeClaimAnswer(claim, words).why === undefined), meaning };
}
