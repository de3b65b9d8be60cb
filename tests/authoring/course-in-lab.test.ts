import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createGameSync, loadedProtocols } from '#authoring/loaded-protocols.ts';
import { readContent } from '#authoring/parse/read-content.ts';
import type { Round } from '#content/puzzles/puzzle.ts';
import { simulation } from '#content/simulations/simulation.ts';
import { buildRunLabLink, buildPuzzleLabLink } from '#view/figures/run-player/lab-link.ts';
import { simulate } from '#view/figures/trace-to-run/simulate.ts';
import { replayToScript } from '#view/figures/game-replay/game-to-run.ts';
import { createLabModel } from '#optional/lab/screens/lab-model.ts';
import { parseLabFragment } from '#optional/lab/screens/settings-link.ts';
import { replayAll } from '#simulation/simulator/replay.ts';

const files = readContent(join(import.meta.dirname, '../..'));

/** Returns every value stored under `targetKey`, at any depth. */
function findValuesByKey(targetKey: string, json: unknown): readonly unknown[] {
  if (typeof json !== 'object' || json === null) return [];
  return Object.entries(json).flatMap(([key, value]) => [
    ...(key === targetKey ? [value] : []),
    ...findValuesByKey(targetKey, value),
  ]);
}

const figures = files.flatMap(({ path, text }) =>
  findValuesByKey('simulation', JSON.parse(text)).map((value) => ({ path, figure: simulation.parse(value) })),
);

/** Simulates opening the link in the lab, and returns the resulting error, configuration and run. */
function openLabLink(link: string) {
  const settings = parseLabFragment(link.slice(link.indexOf('#')))!;
  const { error, progress } = createLabModel([loadedProtocols.get(settings.protocol)!], settings);
  return { error: error.value, setUp: progress.value?.setUp, run: progress.value?.run };
}

test('the lab can continue from the end of every figure, with the same moves and faults', () => {
  expect(figures.length).toBeGreaterThan(25);
  for (const { path, figure } of figures) {
    const result = simulate(loadedProtocols.get(figure.protocol)!, figure);
    if (!result.ok) throw new Error(`${path}: ${result.error.reason}`);
    const { error, setUp, run } = openLabLink(buildRunLabLink(result.value, figure, result.value.events.length));
    expect(error, path).toBeNull();
    expect(setUp?.faults.length, path).toBeGreaterThanOrEqual(figure.timed?.faults?.length ?? 0);
    // The link stops at the diagram's last event. Clock ticks after that aren't drawn, so they may be left over.
    const remainingMoves = figure.moves
      ?.slice(run?.currentPath().made.length)
      .filter((move) => !move.endsWith('clock ticks'));
    expect(remainingMoves ?? [], path).toEqual([]);
  }
});

test('the lab can continue from the end of every puzzle round that uses a protocol', () => {
  const rounds = files
    .filter(({ path }) => path.includes('/puzzles/'))
    .flatMap(({ text }) => (JSON.parse(text) as { readonly rounds: readonly Round[] }).rounds);
  const protocolRounds = rounds.filter(({ system }) => loadedProtocols.has(system.protocol));
  expect(protocolRounds.length).toBeGreaterThan(40);
  for (const { id, system, truth } of protocolRounds) {
    const game = createGameSync(system);
    if (!game.ok) throw new Error(`${id}: ${game.error.reason}`);
    const { replay } = replayAll(game.value.system, truth?.kind === 'possible' ? truth.path : []);
    const { error, run } = openLabLink(buildPuzzleLabLink(system, replayToScript(game.value, replay)));
    expect(error, id).toBeNull();
    expect(run?.currentPath().made.length, id).toBe(replay.moves.length);
  }
});
