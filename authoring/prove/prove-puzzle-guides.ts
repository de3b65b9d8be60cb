/** Checks the guides of one puzzle for `npm run prove`, and prints what it finds. */
import type { GuideProof } from '#content/puzzles/puzzle-guide.ts';
import type { Puzzle, Round } from '#content/puzzles/puzzle.ts';
import { resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import { formatIssue } from '../issue.ts';
import { createGameSync } from '../loaded-protocols.ts';
import { mergeSharedGuide } from '../shared-guide.ts';
import { checkGuideIsProvable } from './guide-issues.ts';
import { formatGuideReport, formatGuideSummary } from './print-guide.ts';
import { proveGuide, type GuideCheckResult } from './prove-guide.ts';

interface ProveGuidesOptions {
  /** The number of positions after which a search gives up. */
  readonly limit: number;
  /** Whether to print examples of everything that the check finds. */
  readonly isVerbose: boolean;
  /** If set, only the round with this ID is checked. */
  readonly onlyRoundId?: string | undefined;
}

export interface PuzzleGuideProofs {
  /** One per round. An entry is `undefined` if the round has no guide, wasn't checked, or failed the check. */
  readonly proofs: readonly (GuideProof | undefined)[];
  /** Whether every guide that had to be checked got a proof. */
  readonly isValid: boolean;
}

export function provePuzzleGuides(puzzle: Puzzle, options: ProveGuidesOptions): PuzzleGuideProofs {
  const rounds = puzzle.rounds.map((round) => mergeSharedGuide(round, puzzle));
  const shouldCheck = ({ id, guide }: Round): boolean => guide !== undefined && id === (options.onlyRoundId ?? id);
  const results = rounds.map((round) => (shouldCheck(round) ? checkAndPrint(puzzle, round, options) : undefined));
  const isValid = rounds.every((round, index) => !shouldCheck(round) || results[index]?.proof);
  if (isValid && options.onlyRoundId === undefined) {
    for (const entry of findUnusedGuideEntries(rounds, results)) {
      console.error(`\n${puzzle.id}, never used in any round: ${JSON.stringify(entry)}`);
    }
  }
  return { proofs: results.map((result) => result?.proof), isValid };
}

/**
 * Returns `undefined` without searching if the round has no `truth` yet, its game can't be built, or its guide is
 * invalid.
 */
function checkAndPrint(
  { id }: Puzzle,
  round: Round,
  { limit, isVerbose }: ProveGuidesOptions,
): GuideCheckResult | undefined {
  const game = createGameSync(round.system);
  const { truth } = round;
  if (!game.ok || !truth) return undefined;
  console.log(`\n${id} / ${round.id}`);
  const issues = checkGuideIsProvable({ file: '', path: '', value: round }, game.value);
  for (const issue of issues) console.error(`  ${formatIssue(issue)}`);
  if (issues.length > 0) return undefined;
  const play = { round: { ...round, truth }, game: game.value, start: resolveOpeningPath(game.value, round) };
  const result = proveGuide(play, limit);
  if (isVerbose) console.log(formatGuideReport(play, result).join('\n'));
  console.log(`  ${formatGuideSummary(result)}`);
  for (const reason of result.errors) console.error(`  ERROR: ${reason}`);
  return result;
}

/**
 * Returns the actions, chains and mistakes that never matched, which probably have a typo. They aren't errors, because
 * in an impossible round only taps are searched, and an entry might need other moves.
 */
function findUnusedGuideEntries(
  rounds: readonly Round[],
  results: readonly (GuideCheckResult | undefined)[],
): readonly object[] {
  const usedEntries = new Set<unknown>(
    results.flatMap((result) =>
      result
        ? [
            ...result.tapGraph.usedActionsAndChains,
            ...result.judgedMoves.map(({ mistake }) => mistake),
            ...result.tapGraph.losses.map(({ taps }) => taps.at(-1)?.mistake?.definition),
          ]
        : [],
    ),
  );
  const guideEntries = rounds.flatMap(({ guide: { actions = [], chains = [], mistakes = [] } = {} }) => [
    ...actions,
    ...chains,
    ...mistakes,
  ]);
  return [...new Set(guideEntries)].filter((entry) => !usedEntries.has(entry));
}
