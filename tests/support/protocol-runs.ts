import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { expect } from 'vitest';
import type { CatalogEntry, ProtocolExample } from '#simulation/protocols/kit/catalog-entry.ts';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import { brokenInvariant } from '#simulation/simulator/checkers/invariants.ts';
import type { Move } from '#simulation/simulator/move.ts';
import { listPossibleMoves } from '#simulation/simulator/moves.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { schedule, type TimedMove } from '#simulation/simulator/schedule.ts';
import type { ScheduleOptions } from '#simulation/simulator/schedule-options.ts';
import { search, type SearchResult } from '#simulation/simulator/search.ts';
import { formatScriptLine } from '#simulation/simulator/script-line.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import { chooseSweepSize } from './sweep.ts';
import { formatTranscript } from './transcript.ts';
import type { RunConfig, World } from '#simulation/simulator/world.ts';

/**
 * Describes the first of the example's invariants that the world violates, with the reason. Returns `null` if all hold.
 */
export function findInvariantViolation<P extends AnyProtocol>(
  { invariants }: Pick<ProtocolExample<P>, 'invariants'>,
  world: World<P>,
): string | null {
  const violation = brokenInvariant(invariants, world);
  return violation && `${violation.invariant}: ${violation.why}`;
}

/**
 * Searches for the shortest sequence of moves that violates an invariant, or proves that there isn't one.
 * `representative` maps equivalent worlds to a single one, which shrinks the search.
 */
export function searchForViolation<P extends AnyProtocol>(
  example: Pick<ProtocolExample<P>, 'config' | 'within' | 'invariants'>,
  representative?: (world: World<P>) => World<P>,
): SearchResult<Move<P>> {
  return search(systemOf(example.config, example.within), (world) => findInvariantViolation(example, world) !== null, {
    limit: 400_000,
    ...(representative && { representative }),
  });
}

/** Runs the timed driver up to `endTime` and returns the last world. Throws if a move violates an invariant. */
export function runTimed<P extends AnyProtocol>(
  { config, timed, invariants }: Pick<ProtocolExample<P>, 'config' | 'timed' | 'invariants'>,
  seed: number,
  endTime: number,
): World<P> | undefined {
  let lastWorld: World<P> | undefined;
  for (const { at, world } of schedule(config, seed, timed)) {
    if (at > endTime) break;
    lastWorld = world;
    const violation = findInvariantViolation({ invariants }, world);
    if (violation !== null) throw new Error(`seed ${seed}, at ${at}: ${violation}`);
  }
  return lastWorld;
}

/** The number of seeds used to test that a protocol eventually reaches its goal. */
export const SETTLING_SEED_COUNT = chooseSweepSize(60, 300);

/** Returns the seeds whose runs haven't settled by `endTime`. */
export function findUnsettledSeeds<P extends AnyProtocol>(example: ProtocolExample<P>, endTime: number): number[] {
  return Array.from({ length: SETTLING_SEED_COUNT }, (_, seed) => seed).filter((seed) => {
    const world = runTimed(example, seed, endTime);
    return world === undefined || !example.hasSettled(world);
  });
}

/** Returns the first `count` moves of a timed run, for a transcript. */
export function takeTimedMoves<P extends AnyProtocol>(
  config: RunConfig<P>,
  seed: number,
  options: ScheduleOptions<P>,
  count: number,
) {
  const timedMoves: TimedMove<P>[] = [];
  for (const timedMove of schedule(config, seed, options)) {
    if (timedMoves.length === count) break;
    timedMoves.push(timedMove);
  }
  return timedMoves;
}

export function formatTitledTranscript<P extends AnyProtocol>(
  title: string,
  config: RunConfig<P>,
  moves: Parameters<typeof formatTranscript<P>>[1],
): string {
  return `== ${title}\n${formatTranscript(config, moves)}`;
}

/** Returns the moves that these sentences describe. Throws if a move isn't possible at its point in the run. */
export function resolveMoveSentences<P extends AnyProtocol>(
  config: RunConfig<P>,
  sentences: readonly string[],
): readonly Move<P>[] {
  let world = initialWorld(config);
  return sentences.map((sentence) => {
    const candidates = listPossibleMoves(config, world).map((move) => ({
      move,
      words: formatScriptLine(config, world, move),
    }));
    const match = candidates.find(({ words }) => words === sentence);
    if (!match) throw new Error(`not possible: ${sentence}, but\n${candidates.map(({ words }) => words).join('\n')}`);
    world = applyMove(config, world, match.move);
    return match.move;
  });
}

/** Returns the shortest sequence of moves that violates one of the example's invariants. Throws if there isn't one. */
export function requireCounterexample<P extends AnyProtocol>(
  example: ProtocolExample<P>,
  representative?: (world: World<P>) => World<P>,
): readonly Move<P>[] {
  const result = searchForViolation(example, representative);
  if (result.kind !== 'found') throw new Error(JSON.stringify(result));
  return result.path;
}

/** Formats the transcript of a run in which the protocol fails because one of its rules is switched off. */
export function formatBrokenRuleTranscript<P extends AnyProtocol>(
  { brokenRules, example }: CatalogEntry<P>,
  brokenRule: string,
  moves: readonly Move<P>[] = requireCounterexample(example(brokenRule)),
): string {
  return formatTitledTranscript(
    `Without a rule (${brokenRule}): ${brokenRules[brokenRule] ?? ''}`,
    example(brokenRule).config,
    moves.map((move) => ({ move })),
  );
}

/** Compares transcripts with `tests/golden/<id>.txt`. With `UPDATE_GOLDEN=1`, it writes that file instead. */
export function expectGolden<P extends AnyProtocol>(
  { id, name, source }: CatalogEntry<P>,
  transcripts: readonly string[],
): void {
  const text = `${name}\nSource: ${source}\n\n${transcripts.join('\n')}`;
  const file = new URL(`../golden/${id}.txt`, import.meta.url);
  if (process.env['UPDATE_GOLDEN'] === '1') writeFileSync(file, text);
  const failureHint = `If tests/golden/${id}.txt should change, run these tests with UPDATE_GOLDEN=1 and read what it tells now`;
  expect(existsSync(file) ? readFileSync(file, 'utf8') : '', failureHint).toBe(text);
}
