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
import { chooseSweepSize } from '#tests/support/sweep.ts';
import { formatTranscript } from '#tests/support/transcript.ts';
import type { RunConfig, World } from '#simulation/simulator/world.ts';

/** The first invariant of an example that a world breaks, with the reason, or `null`. */
export function findInvariantViolation<P extends AnyProtocol>(
  { invariants }: Pick<ProtocolExample<P>, 'invariants'>,
  world: World<P>,
): string | null {
  const broken = brokenInvariant(invariants, world);
  return broken && `${broken.invariant}: ${broken.why}`;
}

/** The shortest way to break an invariant, or the proof that there is none. */
export function searchForViolation<P extends AnyProtocol>(
  example: Pick<ProtocolExample<P>, 'config' | 'within' | 'invariants'>,
  representative?: (world: World<P>) => World<P>,
): SearchResult<Move<P>> {
  return search(systemOf(example.config, example.within), (world) => findInvariantViolation(example, world) !== null, {
    limit: 400_000,
    ...(representative && { representative }),
  });
}

/** Runs the timed driver up to `until` and returns the last world. Throws if a move breaks an invariant. */
export function runTimed<P extends AnyProtocol>(
  { config, timed, invariants }: Pick<ProtocolExample<P>, 'config' | 'timed' | 'invariants'>,
  seed: number,
  until: number,
): World<P> | undefined {
  let last: World<P> | undefined;
  for (const { at, world } of schedule(config, seed, timed)) {
    if (at > until) break;
    last = world;
    const fault = findInvariantViolation({ invariants }, world);
    if (fault !== null) throw new Error(`seed ${seed}, at ${at}: ${fault}`);
  }
  return last;
}

/** With how many seeds we test that a protocol reaches its goal in the end. */
export const SETTLING_SEED_COUNT = chooseSweepSize(60, 300);

/** The seeds whose runs have not settled by `until`. */
export function findUnsettledSeeds<P extends AnyProtocol>(example: ProtocolExample<P>, until: number): number[] {
  return Array.from({ length: SETTLING_SEED_COUNT }, (_, seed) => seed).filter((seed) => {
    const world = runTimed(example, seed, until);
    return world === undefined || !example.hasSettled(world);
  });
}

/** The first `length` moves of a timed run, for a transcript. */
export function takeTimedMoves<P extends AnyProtocol>(
  config: RunConfig<P>,
  seed: number,
  timed: ScheduleOptions<P>,
  length: number,
) {
  const happenings: TimedMove<P>[] = [];
  for (const happening of schedule(config, seed, timed)) {
    if (happenings.length === length) break;
    happenings.push(happening);
  }
  return happenings;
}

/** The transcript of a run, under a title. */
export function formatTitledTranscript<P extends AnyProtocol>(
  title: string,
  config: RunConfig<P>,
  moves: Parameters<typeof formatTranscript<P>>[1],
): string {
  return `== ${title}\n${formatTranscript(config, moves)}`;
}

/** Finds the moves for a list of sentences. Throws if a move is not possible when its turn comes. */
export function resolveMoveSentences<P extends AnyProtocol>(
  config: RunConfig<P>,
  sentences: readonly string[],
): readonly Move<P>[] {
  let world = initialWorld(config);
  return sentences.map((wanted) => {
    const said = listPossibleMoves(config, world).map((move) => ({
      move,
      words: formatScriptLine(config, world, move),
    }));
    const found = said.find(({ words }) => words === wanted);
    if (!found) throw new Error(`not possible: ${wanted}, but\n${said.map(({ words }) => words).join('\n')}`);
    world = applyMove(config, world, found.move);
    return found.move;
  });
}

/** The shortest way to break an invariant of the example. Throws if there is none. */
export function requireCounterexample<P extends AnyProtocol>(
  example: ProtocolExample<P>,
  representative?: (world: World<P>) => World<P>,
): readonly Move<P>[] {
  const result = searchForViolation(example, representative);
  if (result.kind !== 'found') throw new Error(JSON.stringify(result));
  return result.path;
}

/** The transcript of a run that breaks the protocol when one of its rules is missing. */
export function formatBrokenRuleTranscript<P extends AnyProtocol>(
  { brokenRules, example }: CatalogEntry<P>,
  broken: string,
  way: readonly Move<P>[] = requireCounterexample(example(broken)),
): string {
  return formatTitledTranscript(
    `Without a rule (${broken}): ${brokenRules[broken] ?? ''}`,
    example(broken).config,
    way.map((move) => ({ move })),
  );
}

/** Compares transcripts with `tests/golden/<id>.txt`. With `UPDATE_GOLDEN=1`, it writes that file instead. */
export function expectGolden<P extends AnyProtocol>(
  { id, name, source }: CatalogEntry<P>,
  stories: readonly string[],
): void {
  const text = `${name}\nSource: ${source}\n\n${stories.join('\n')}`;
  const file = new URL(`../golden/${id}.txt`, import.meta.url);
  if (process.env['UPDATE_GOLDEN'] === '1') writeFileSync(file, text);
  const cure = `If tests/golden/${id}.txt should change, run these tests with UPDATE_GOLDEN=1 and read what it tells now`;
  expect(existsSync(file) ? readFileSync(file, 'utf8') : '', cure).toBe(text);
}
