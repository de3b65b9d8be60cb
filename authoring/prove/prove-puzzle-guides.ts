/** Checks the guides of one puzzle for `npm run prove`, and prints what it finds. */
import type { GuideProof } from '#content/puzzles/puzzle-guide.ts';
import type { Puzzle, Round } from '#content/puzzles/puzzle.ts';
import { resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import { formatIssue } from '../issue.ts';
import { createGameSync } from '../loaded-protocols.ts';
import { mergeSharedGuide } from '../shared-guide.ts';
import { checkGuideNames } from './guide-issues.ts';
import { formatGuideReport, formatGuideSummary } from './print-guide.ts';
import { proveGuide, type GuideCheckResult } from './prove-guide.ts';

interface Options {
  readonly limit: number;
  /** Whether to print examples of everything that the check finds. */
  readonly isVerbose: boolean;
  /** The id of the only round to check. */
  readonly only?: string | undefined;
}

export interface PuzzleGuideProofs {
  /** One for each round. It's absent if the round has no guide, wasn't checked or failed. */
  readonly proofs: readonly (GuideProof | undefined)[];
  readonly isValid: boolean;
}

export function provePuzzleGuides(puzzle: Puzzle, options: Options): PuzzleGuideProofs {
  const rounds = puzzle.rounds.map((round) => mergeSharedGuide(round, puzzle));
  const isWanted = ({ id, guide }: Round): boolean => guide !== undefined && id === (options.only ?? id);
  const checks = rounds.map((round) => (isWanted(round) ? checkAndPrint(puzzle, round, options) : undefined));
  const isSound = rounds.every((round, index) => !isWanted(round) || checks[index]?.proof);
  if (isSound && options.only === undefined) {
    for (const entry of unusedIn(rounds, checks)) {
      console.error(`\n${puzzle.id}, never used in any round: ${JSON.stringify(entry)}`);
    }
  }
  return { proofs: checks.map((check) => check?.proof), isValid: isSound };
}

function checkAndPrint({ id }: Puzzle, round: Round, { limit, isVerbose }: Options): GuideCheckResult | undefined {
  const game = createGameSync(round.system);
  const { truth } = round;
  if (!game.ok || !truth) return undefined;
  console.log(`\n${id} / ${round.id}`);
  const issues = checkGuideNames({ file: '', path: '', value: round }, game.value);
  for (const issue of issues) console.error(`  ${formatIssue(issue)}`);
  if (issues.length > 0) return undefined;
  const play = { round: { ...round, truth }, game: game.value, start: resolveOpeningPath(game.value, round) };
  const check = proveGuide(play, limit);
  if (isVerbose) console.log(formatGuideReport(play, check).join('\n'));
  console.log(`  ${formatGuideSummary(check)}`);
  for (const reason of check.errors) console.error(`  ERROR: ${reason}`);
  return check;
}

/** An entry that never applied is most likely misspelt. It may also need single moves in an impossible round, so it's no error. */
function unusedIn(rounds: readonly Round[], checks: readonly (GuideCheckResult | undefined)[]): readonly object[] {
  const used = new Set<unknown>(
    checks.flatMap((check) =>
      check
        ? [
            ...check.taps.bundles,
            ...check.judged.map(({ mistake }) => mistake),
            ...check.taps.losses.map(({ taps }) => taps.at(-1)?.mistake?.written),
          ]
        : [],
    ),
  );
  const written = rounds.flatMap(({ guide: { actions = [], chains = [], mistakes = [] } = {} }) => [
    ...actions,
    ...chains,
    ...mistakes,
  ]);
  return [...new Set(written)].filter((entry) => !used.has(entry));
}
