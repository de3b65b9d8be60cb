/**
 * Runs the solver on the course's puzzles and saves the results in their files. A *truth* is a stored solver result:
 * whether a goal can be reached, and if so, how. A *repair* is the part of a puzzle in which the player picks a fix,
 * and the solver tests whether the *harm* can still happen.
 */
import { resolve } from 'node:path';
import { isDeepEqual } from '#base/deep-equal.ts';
import { formatIssue } from '../issue.ts';
import { checkSchema } from '../parse/check-schema.ts';
import { parseJson, type ContentFile } from '../parse/parse-json.ts';
import type { GuideProof } from '#content/puzzles/puzzle-guide.ts';
import { puzzle as puzzleSchema, type Puzzle, type Repair, type Round, type Truth } from '#content/puzzles/puzzle.ts';
import { applyRepairChoice, listRepairChoices, getRepairVerdict } from '#content/puzzles/repair.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { describeMovePath, type ProofResult } from '#simulation/puzzles/prove.ts';
import { canonicalJson } from '#simulation/simulator/digest.ts';
import { readContent } from '../parse/read-content.ts';
import { writeContentFile } from '../write-content.ts';
import { createGameSync } from '../loaded-protocols.ts';
import { checkMoveNames } from '../prove/move-names.ts';
import { formatNearMissReport } from '#authoring/prove/print-near-miss.ts';
import { proveRepairChoice, checkRepairProofs, type RepairTruths } from '../prove/prove-repair.ts';
import { proveRound } from '../prove/prove-round.ts';
import { checkPuzzleGames, checkRoundNames } from '../prove/puzzle-issues.ts';
import { proveFigures } from '#authoring/prove/prove-figures.ts';
import { provePuzzleGuides } from '#authoring/prove/prove-puzzle-guides.ts';
import { updateQueueResults } from '#authoring/prove/update-queues.ts';
import { parseArguments } from './parse-arguments.ts';

const DEFAULT_STATE_LIMIT = 2_000_000;

interface ProveOptions {
  /** The number of states after which a search gives up. */
  readonly stateLimit: number;
  /** Whether to print the shortest solution. */
  readonly printsSolution: boolean;
  /** Whether to print each round's near miss (its example of a failed attempt) instead of searching. */
  readonly printsNearMisses: boolean;
  /** Whether to skip the searches for rounds and repairs, and only prove the guides and print examples. */
  readonly provesOnlyGuides: boolean;
  /** With `provesOnlyGuides`, the ID of the only round to check. */
  readonly roundId: string | undefined;
}

/**
 * Implements `npm run prove`, which proves the named puzzles, or all of them if none is named.
 *
 * - `--path` prints the shortest solutions.
 * - `--limit 5000000` lets each search visit more states.
 * - `--figures` searches the figures' questions instead, if their stored results are missing or stale.
 * - `--try` skips the search, and prints where each round's near miss ends.
 * - `--guide` re-proves just the guides, saves their proofs and prints examples. Add `--round <id>` for one round.
 * - `--queues` stops after updating the queue results, so it does nothing if a puzzle is named.
 *
 * Unless a puzzle is named or `--figures` is set, the stored queue results are updated first, even with `--try`.
 */
function main(root: string): number {
  const { values, positionals } = parseArguments({
    options: {
      path: { type: 'boolean', default: false },
      try: { type: 'boolean', default: false },
      guide: { type: 'boolean', default: false },
      round: { type: 'string' },
      limit: { type: 'string' },
      figures: { type: 'boolean', default: false },
      queues: { type: 'boolean', default: false },
    },
    allowPositionals: true,
  });
  if (values.figures) return proveFigures(root) ? 0 : 1;
  const isQueueUpdateOkOrSkipped = positionals.length > 0 || updateQueueResults(root, readContent(root));
  if (values.queues) return isQueueUpdateOkOrSkipped ? 0 : 1;
  const options = {
    printsSolution: values.path,
    printsNearMisses: values.try,
    provesOnlyGuides: values.guide,
    roundId: values.round,
    stateLimit: Number(values.limit ?? DEFAULT_STATE_LIMIT),
  };
  const puzzleFiles = readContent(root).filter(({ path }) => /\/puzzles\/[^/]+\.json$/.test(path));
  const getPuzzleId = ({ path }: ContentFile) => /([^/]+)\.json$/.exec(path)?.[1] ?? '';
  const unknownIds = positionals.filter((id) => !puzzleFiles.some((file) => getPuzzleId(file) === id));
  for (const id of unknownIds) console.error(`There is no puzzle ${id}.`);
  const selectedFiles = puzzleFiles.filter(
    (file) => positionals.length === 0 || positionals.includes(getPuzzleId(file)),
  );
  const results = selectedFiles.map((file) => provePuzzle(root, file, options));
  return isQueueUpdateOkOrSkipped && unknownIds.length === 0 && results.every(Boolean) ? 0 : 1;
}

/** Proves a puzzle, prints and saves the results, and returns whether that all succeeded without any issues. */
function provePuzzle(root: string, sourceFile: ContentFile, options: ProveOptions): boolean {
  const file = sourceFile.path;
  const json = parseJson(sourceFile);
  if (!json.ok) {
    console.error(formatIssue(json.error));
    return false;
  }
  const validation = checkSchema(puzzleSchema, json.value);
  if (!validation.ok) {
    for (const error of validation.error) console.error(formatIssue({ file, ...error }));
    return false;
  }
  const puzzle = validation.value;
  if (options.roundId !== undefined && puzzle.rounds.every(({ id }) => id !== options.roundId)) {
    console.error(`${puzzle.id} has no round ${options.roundId}.`);
    return false;
  }
  if (options.printsNearMisses) return puzzle.rounds.map((round) => printNearMiss(puzzle, round)).every(Boolean);
  const moveNameIssues = checkMoveNames({ file, path: '', value: puzzle });
  if (moveNameIssues.length > 0) {
    for (const issue of moveNameIssues) console.error(formatIssue(issue));
    return false;
  }
  const roundTruths = puzzle.rounds.map((round) =>
    options.provesOnlyGuides ? round.truth : proveAndPrint(puzzle, round, options),
  );
  const { repair } = puzzle;
  const repairTruths = repair && !options.provesOnlyGuides ? proveRepairs(puzzle, repair, options) : [];
  const rounds = puzzle.rounds.map((round, index) => ({ ...round, truth: roundTruths[index] }));
  const onlyRoundId = options.provesOnlyGuides ? options.roundId : undefined;
  const { proofs: guideProofs, isValid: areGuidesValid } = provePuzzleGuides(
    { ...puzzle, rounds },
    { limit: options.stateLimit, isVerbose: options.provesOnlyGuides, onlyRoundId },
  );
  writeProofResults(root, sourceFile, { roundTruths, guideProofs, repairTruths });
  const provenRounds = rounds.map((round, index) => ({ ...round, guideProof: guideProofs[index] ?? round.guideProof }));
  // Check the rounds with their new results. Leave out the repair, because `puzzle` still has its old results.
  const issues = checkPuzzleGames({ file, path: '', value: { ...puzzle, rounds: provenRounds, repair: undefined } });
  for (const issue of issues) console.error(formatIssue(issue));
  return (
    roundTruths.every((truth) => truth !== undefined) &&
    repairTruths.every(hasVerdict) &&
    areGuidesValid &&
    issues.length === 0
  );
}

/** Prints where the round's near miss ends, and returns whether the round's game could be created. */
function printNearMiss({ id, hides: hiddenFacts }: Puzzle, round: Round): boolean {
  console.log(`\n${id} / ${round.id}: ${round.truth?.kind ?? 'not proven yet'}`);
  const game = createGameSync(round.system);
  console.log(game.ok ? formatNearMissReport(game.value, round, hiddenFacts).join('\n') : `  ${game.error.reason}`);
  return game.ok;
}

/** Runs the solver on a round, prints the outcome, and returns the truth to store, or `undefined` on failure. */
function proveAndPrint({ id }: Puzzle, round: Round, { stateLimit, printsSolution }: ProveOptions): Truth | undefined {
  console.log(`\n${id} / ${round.id}`);
  // Leave the claim and the stored result for later, because they can only be checked against the new result.
  const issues = checkRoundNames({ file: '', path: '', value: round });
  const game = createGameSync(round.system);
  if (issues.length > 0 || !game.ok) {
    for (const issue of issues) console.error(`  ${formatIssue(issue)}`);
    return undefined;
  }
  const startedMs = performance.now();
  const onProgress = ({ states, depth }: { states: number; depth: number }) =>
    console.error(`  … ${states.toLocaleString('en')} states, depth ${depth}`);
  const { proof, traps, truth } = proveRound(game.value, round, { limit: stateLimit, onProgress });
  console.log(`  ${formatProof(proof)}`);
  if (proof.kind === 'possible' && printsSolution) printMoves(game.value, proof.path);
  if (proof.kind === 'impossible') console.log(`  within: ${game.value.bounds.join(', ')}`);
  for (const { trap, proof: trapProof } of traps) {
    if (trapProof.kind === 'impossible') console.log(`  trap ${trap.id} fails: ${formatStateCount(trapProof)}`);
    else {
      console.error(
        `  trap ${trap.id}: ${trapProof.kind === 'possible' ? 'REACHES THE GOAL' : formatProof(trapProof)}`,
      );
    }
    if (trapProof.kind === 'possible') printMoves(game.value, trapProof.path);
  }
  console.log(`  ${((performance.now() - startedMs) / 1000).toFixed(1)} s`);
  return truth;
}

/**
 * A repair choice is decided if the harm is still possible (`truth`), or if the search for the good outcome
 * (`goodTruth`) finished too.
 */
const hasVerdict = ({ truth, goodTruth }: RepairTruths): boolean =>
  truth?.kind === 'possible' || goodTruth !== undefined;

/** Proves each repair choice and prints its verdict. Returns one entry per choice, which is empty if it's invalid. */
function proveRepairs(
  { id }: Puzzle,
  repair: Repair,
  { stateLimit, printsSolution }: ProveOptions,
): readonly RepairTruths[] {
  // Different choices can produce the same system, so results are cached by system.
  const truthsBySystem = new Map<string, RepairTruths>();
  return listRepairChoices(repair).map(({ truth: _truth, goodTruth: _goodTruth, ...choice }) => {
    console.log(`\n${id} / repair ${choice.id}`);
    // Validate this choice alone, without its old results. A `kit` would take precedence over `choices`.
    const issues = checkRepairProofs({ file: '', path: '', value: { ...repair, kit: undefined, choices: [choice] } });
    const system = applyRepairChoice(repair, choice);
    const game = createGameSync(system);
    for (const { reason } of issues) console.error(`  ${reason}`);
    if (issues.length > 0 || !game.ok) return {};
    const truths =
      truthsBySystem.get(canonicalJson(system)) ?? proveRepairChoice(game.value, repair, { limit: stateLimit });
    truthsBySystem.set(canonicalJson(system), truths);
    const { truth } = truths;
    if (truth && hasVerdict(truths)) {
      console.log(`  ${getRepairVerdict({ ...choice, ...truths })}: ${formatStateCount(truth)}`);
    } else console.error('  NO PROOF: the search gave up');
    if (truth?.kind === 'possible' && printsSolution) printMoves(game.value, truth.path);
    return truths;
  });
}

function formatProof(proof: ProofResult): string {
  if (proof.kind === 'possible') return `possible in ${proof.path.length} moves: ${formatStateCount(proof)}`;
  if (proof.kind === 'impossible') {
    return `impossible: ${formatStateCount(proof)}, depth ${proof.depth}, digest ${proof.digest}`;
  }
  return `NO PROOF: gave up after ${formatStateCount(proof)}, depth ${proof.depth}`;
}

const formatStateCount = ({ states }: Pick<ProofResult, 'states'>): string => `${states.toLocaleString('en')} states`;

function printMoves(game: Game, moveIndexes: readonly number[]): void {
  describeMovePath(game, moveIndexes).forEach((sentence, index) =>
    console.log(`  ${String(index + 1).padStart(4)}. ${sentence}`),
  );
}

interface ProofResults {
  /** One per round, or `undefined` if the round has no result. */
  readonly roundTruths: readonly (Truth | undefined)[];
  /** One guide proof per round, or `undefined` if the guide wasn't proven. */
  readonly guideProofs: readonly (GuideProof | undefined)[];
  /** In the order of `listRepairChoices`. Empty if the repair wasn't searched. */
  readonly repairTruths: readonly RepairTruths[];
}

/** Updates only the results that were proven, and keeps the rest. The file isn't rewritten if nothing has changed. */
function writeProofResults(
  root: string,
  { path: file, text }: ContentFile,
  { roundTruths, guideProofs, repairTruths }: ProofResults,
): void {
  const absolutePath = resolve(root, file);
  const oldJson = JSON.parse(text) as { rounds: Partial<Round>[]; repair?: Repair };
  // `JSON.stringify` omits keys that are still undefined.
  const rounds = oldJson.rounds.map(({ truth, guideProof, ...round }, index) => ({
    ...round,
    truth: roundTruths[index] ?? truth,
    guideProof: guideProofs[index] ?? guideProof,
  }));
  const newJson = {
    ...oldJson,
    rounds,
    ...(oldJson.repair && { repair: mergeRepairTruths(oldJson.repair, repairTruths) }),
  };
  if (isDeepEqual(newJson, oldJson)) return;
  writeContentFile(absolutePath, JSON.stringify(newJson));
  console.log(`  written into ${file}`);
}

/**
 * Stores the new results in the repair's choices, or in `kit.proofs` if the player builds a fix from a kit of switches.
 * A choice without a new result keeps its old one.
 */
function mergeRepairTruths(repair: Repair, newTruths: readonly RepairTruths[]): Repair {
  const choices = listRepairChoices(repair).map((oldChoice, index) => {
    const { truth: _truth, goodTruth: _goodTruth, ...choice } = oldChoice;
    return newTruths[index]?.truth ? { ...choice, ...newTruths[index] } : oldChoice;
  });
  if (!repair.kit) return { ...repair, choices };
  const truthsByChoiceId = Object.fromEntries(choices.map(({ id, truth, goodTruth }) => [id, { truth, goodTruth }]));
  return { ...repair, kit: { ...repair.kit, proofs: truthsByChoiceId } };
}

process.exitCode = main(process.cwd());
