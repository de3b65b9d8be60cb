import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { convertLegacyPuzzle, selectPuzzleSchema, type PuzzleFile } from '#authoring/legacy-formats/legacy-puzzles.ts';
import { migratePuzzleWording, migrateRoundWording } from '#authoring/legacy-wordings/games.ts';
import { formatIssue } from '../issue.ts';
import { checkSchema } from '../parse/check-schema.ts';
import { parseJson, type ContentFile } from '../parse/parse-json.ts';
import type { GuideProof } from '#content/puzzles/puzzle-guide.ts';
import type { Puzzle, Repair, Round, Truth } from '#content/puzzles/puzzle.ts';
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
import { checkPuzzleGames, checkRoundGame } from '../prove/puzzle-issues.ts';
import { proveFigures } from '#authoring/prove/prove-figures.ts';
import { provePuzzleGuides } from '#authoring/prove/prove-puzzle-guides.ts';
import { updateQueueResults } from '#authoring/prove/update-queues.ts';

const DEFAULT_LIMIT = 2_000_000;

interface Options {
  /** The number of states after which a search gives up. */
  readonly limit: number;
  /** Whether to print the shortest solution. */
  readonly path: boolean;
  /** Whether to print the good tries instead of searching. */
  readonly tries: boolean;
  /** Whether to check only the guides, and print examples. */
  readonly guide: boolean;
  /** With `guide`, the id of the only round to check. */
  readonly round: string | undefined;
}

/**
 * Searches all puzzles, or those that are named, and writes the results into their files. `--path` prints the shortest
 * solutions, and `--limit 5000000` lets each search go on for longer. `--figures` searches the questions of the figures
 * instead, as far as their stored results are missing or stale. `--try` searches nothing, and prints where the good try of
 * each round ends. `--guide` checks only the guides and prints examples, for one round with `--round <id>`.
 * Unless a puzzle is named, the command also settles the queues, and `--queues` does only that.
 */
export function main(root: string): number {
  const { values, positionals } = parseArgs({
    args: process.argv.slice(3),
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
  const areQueuesSettled = positionals.length > 0 || updateQueueResults(root, readContent(root));
  if (values.queues) return areQueuesSettled ? 0 : 1;
  const options = {
    path: values.path,
    tries: values.try,
    guide: values.guide,
    round: values.round,
    limit: Number(values.limit ?? DEFAULT_LIMIT),
  };
  const all = readContent(root).filter(({ path }) => /\/puzzles\/[^/]+\.json$/.test(path));
  const idOf = ({ path }: ContentFile) => /([^/]+)\.json$/.exec(path)?.[1] ?? '';
  const missing = positionals.filter((id) => !all.some((file) => idOf(file) === id));
  for (const id of missing) console.error(`There is no puzzle ${id}.`);
  const chosen = all.filter((file) => positionals.length === 0 || positionals.includes(idOf(file)));
  const results = chosen.map((file) => provePuzzle(root, file, options));
  return areQueuesSettled && missing.length === 0 && results.every(Boolean) ? 0 : 1;
}

/** Returns whether everything in the file could be proven. */
function provePuzzle(root: string, written: ContentFile, options: Options): boolean {
  const file = written.path;
  const json = parseJson(written);
  if (!json.ok) {
    console.error(formatIssue(json.error));
    return false;
  }
  const checked = checkSchema<PuzzleFile>(selectPuzzleSchema(json.value), json.value);
  if (!checked.ok) {
    for (const error of checked.error) console.error(formatIssue({ file, ...error }));
    return false;
  }
  const puzzle = migratePuzzleWording(convertLegacyPuzzle(checked.value));
  if (options.round !== undefined && puzzle.rounds.every(({ id }) => id !== options.round)) {
    console.error(`${puzzle.id} has no round ${options.round}.`);
    return false;
  }
  if (options.tries) return puzzle.rounds.map((round) => printTry(puzzle, round)).every(Boolean);
  const misspelt = checkMoveNames({ file, path: '', value: puzzle });
  if (misspelt.length > 0) {
    for (const issue of misspelt) console.error(formatIssue(issue));
    return false;
  }
  const truths = puzzle.rounds.map((round) => (options.guide ? round.truth : proveAndPrint(puzzle, round, options)));
  const { repair } = puzzle;
  const repairs = repair && !options.guide ? proveRepairs(puzzle, repair, options) : [];
  const rounds = puzzle.rounds.map((round, index) => migrateRoundWording({ ...round, truth: truths[index] }));
  const only = options.guide ? options.round : undefined;
  const { proofs, isValid } = provePuzzleGuides(
    { ...puzzle, rounds },
    { limit: options.limit, isVerbose: options.guide, only },
  );
  writeTruths(root, written, { truths, proofs, repairs });
  const proven = rounds.map((round, index) => ({ ...round, guideProof: proofs[index] ?? round.guideProof }));
  const issues = checkPuzzleGames({ file, path: '', value: { ...puzzle, rounds: proven, repair: undefined } });
  for (const issue of issues) console.error(formatIssue(issue));
  return truths.every((truth) => truth !== undefined) && repairs.every(isSettled) && isValid && issues.length === 0;
}

/** Returns whether the round has a game. */
function printTry({ id, hides }: Puzzle, round: Round): boolean {
  console.log(`\n${id} / ${round.id}: ${round.truth?.kind ?? 'not proven yet'}`);
  const game = createGameSync(round.system);
  console.log(game.ok ? formatNearMissReport(game.value, round, hides).join('\n') : `  ${game.error.reason}`);
  return game.ok;
}

function proveAndPrint({ id }: Puzzle, round: Round, { limit, path }: Options): Truth | undefined {
  console.log(`\n${id} / ${round.id}`);
  const issues = checkRoundGame({ file: '', path: '', value: { ...round, claim: undefined, truth: undefined } });
  const game = createGameSync(round.system);
  if (issues.length > 0 || !game.ok) {
    for (const issue of issues) console.error(`  ${formatIssue(issue)}`);
    return undefined;
  }
  const startedMs = performance.now();
  const onProgress = ({ states, depth }: { states: number; depth: number }) =>
    console.error(`  … ${states.toLocaleString('en')} states, depth ${depth}`);
  const { proof, traps, truth } = proveRound(game.value, round, { limit, onProgress });
  console.log(`  ${proofLine(proof)}`);
  if (proof.kind === 'possible' && path) printMoves(game.value, proof.path);
  if (proof.kind === 'impossible') console.log(`  within: ${game.value.bounds.join(', ')}`);
  for (const { trap, proof: tried } of traps) {
    if (tried.kind === 'impossible') console.log(`  trap ${trap.id} fails: ${countOf(tried)}`);
    else console.error(`  trap ${trap.id}: ${tried.kind === 'possible' ? 'REACHES THE GOAL' : proofLine(tried)}`);
    if (tried.kind === 'possible') printMoves(game.value, tried.path);
  }
  console.log(`  ${((performance.now() - startedMs) / 1000).toFixed(1)} s`);
  return truth;
}

const isSettled = ({ truth, goodTruth }: RepairTruths): boolean =>
  truth?.kind === 'possible' || goodTruth !== undefined;

function proveRepairs({ id }: Puzzle, repair: Repair, { limit, path }: Options): readonly RepairTruths[] {
  // A switch that changes nothing in the model leads to a system that has been searched already.
  const known = new Map<string, RepairTruths>();
  return listRepairChoices(repair).map(({ truth: _truth, goodTruth: _goodTruth, ...choice }) => {
    console.log(`\n${id} / repair ${choice.id}`);
    const issues = checkRepairProofs({ file: '', path: '', value: { ...repair, kit: undefined, choices: [choice] } });
    const system = applyRepairChoice(repair, choice);
    const game = createGameSync(system);
    for (const { reason } of issues) console.error(`  ${reason}`);
    if (issues.length > 0 || !game.ok) return {};
    const truths = known.get(canonicalJson(system)) ?? proveRepairChoice(game.value, repair, { limit });
    known.set(canonicalJson(system), truths);
    const { truth } = truths;
    if (truth && isSettled(truths)) console.log(`  ${getRepairVerdict({ ...choice, ...truths })}: ${countOf(truth)}`);
    else console.error('  NO PROOF: the search gave up');
    if (truth?.kind === 'possible' && path) printMoves(game.value, truth.path);
    return truths;
  });
}

function proofLine(proof: ProofResult): string {
  if (proof.kind === 'possible') return `possible in ${proof.path.length} moves: ${countOf(proof)}`;
  if (proof.kind === 'impossible') return `impossible: ${countOf(proof)}, depth ${proof.depth}, digest ${proof.digest}`;
  return `NO PROOF: gave up after ${countOf(proof)}, depth ${proof.depth}`;
}

const countOf = ({ states }: Pick<ProofResult, 'states'>): string => `${states.toLocaleString('en')} states`;

function printMoves(game: Game, path: readonly number[]): void {
  describeMovePath(game, path).forEach((sentence, index) =>
    console.log(`  ${String(index + 1).padStart(4)}. ${sentence}`),
  );
}

interface Results {
  readonly truths: readonly (Truth | undefined)[];
  readonly proofs: readonly (GuideProof | undefined)[];
  readonly repairs: readonly RepairTruths[];
}

/** Replaces only what was proven and keeps the rest. A file that already has the same results is not written again. */
function writeTruths(root: string, { path: file, text }: ContentFile, { truths, proofs, repairs }: Results): void {
  const path = resolve(root, file);
  const before = JSON.parse(text) as { rounds: Partial<Round>[]; repair?: Repair };
  // JSON leaves out the keys that stay undefined.
  const rounds = before.rounds.map(({ truth, guideProof, ...round }, index) => ({
    ...round,
    truth: truths[index] ?? truth,
    guideProof: proofs[index] ?? guideProof,
  }));
  const after = { ...before, rounds, ...(before.repair && { repair: withTruths(before.repair, repairs) }) };
  if (canonicalJson(after) === canonicalJson(before)) return;
  writeContentFile(path, JSON.stringify(after));
  console.log(`  written into ${file}`);
}

function withTruths(repair: Repair, found: readonly RepairTruths[]): Repair {
  const choices = listRepairChoices(repair).map((old, index) => {
    const { truth: _truth, goodTruth: _goodTruth, ...choice } = old;
    return found[index]?.truth ? { ...choice, ...found[index] } : old;
  });
  if (!repair.kit) return { ...repair, choices };
  const proofs = Object.fromEntries(choices.map(({ id, truth, goodTruth }) => [id, { truth, goodTruth }]));
  return { ...repair, kit: { ...repair.kit, proofs } };
}
