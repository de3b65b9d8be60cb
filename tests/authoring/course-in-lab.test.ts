import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createGameSync, loadedProtocols } from '#authoring/loaded-protocols.ts';
import { readContent } from '#authoring/parse/read-content.ts';
import type { Round } from '#content/puzzles/puzzle.ts';
import { simulation } from '#content/simulations/simulation.ts';
import { buildRunLabLink, buildPuzzleLabLink } from '#view/figures/player/lab-link.ts';
import { simulate } from '#view/figures/runs/simulate.ts';
import { replayToScript } from '#view/figures/play/game-to-run.ts';
import { createLabModel } from '#view/screens/lab/lab-model.ts';
import { parseLabFragment } from '#view/screens/lab/settings-link.ts';
import { replayAll } from '#simulation/simulator/replay.ts';

const files = readContent(join(import.meta.dirname, '../..'));

/** Every value that stands under this name, anywhere in a file. */
function named(name: string, json: unknown): readonly unknown[] {
  if (typeof json !== 'object' || json === null) return [];
  return Object.entries(json).flatMap(([key, value]) => [...(key === name ? [value] : []), ...named(name, value)]);
}

const figures = files.flatMap(({ path, text }) =>
  named('simulation', JSON.parse(text)).map((value) => ({ path, figure: simulation.parse(value) })),
);

/** What the lab shows after somebody has followed a link to it. */
function opened(link: string) {
  const settings = parseLabFragment(link.slice(link.indexOf('#')))!;
  const { error, progress } = createLabModel([loadedProtocols.get(settings.protocol)!], settings);
  return { error: error.value, setUp: progress.value?.setUp, run: progress.value?.run };
}

test('the lab can take over at the end of every figure, with the same moves and faults', () => {
  expect(figures.length).toBeGreaterThan(25);
  for (const { path, figure } of figures) {
    const drawn = simulate(loadedProtocols.get(figure.protocol)!, figure);
    if (!drawn.ok) throw new Error(`${path}: ${drawn.error.reason}`);
    const { error, setUp, run } = opened(buildRunLabLink(drawn.value, figure, drawn.value.events.length));
    expect(error, path).toBeNull();
    expect(setUp?.faults.length, path).toBeGreaterThanOrEqual(figure.timed?.faults?.length ?? 0);
    // The link leads to the last event of the diagram, and a clock that ticks after it draws nothing.
    const left = figure.moves?.slice(run?.currentPath().made.length).filter((move) => !move.endsWith('clock ticks'));
    expect(left ?? [], path).toEqual([]);
  }
});

test('the lab can take over at the end of every puzzle that is played with a protocol', () => {
  const rounds = files
    .filter(({ path }) => path.includes('/puzzles/'))
    .flatMap(({ text }) => (JSON.parse(text) as { readonly rounds: readonly Round[] }).rounds);
  const clusters = rounds.filter(({ system }) => loadedProtocols.has(system.protocol));
  expect(clusters.length).toBeGreaterThan(40);
  for (const { id, system, truth } of clusters) {
    const game = createGameSync(system);
    if (!game.ok) throw new Error(`${id}: ${game.error.reason}`);
    const { replay } = replayAll(game.value.system, truth?.kind === 'possible' ? truth.path : []);
    const { error, run } = opened(buildPuzzleLabLink(system, replayToScript(game.value, replay)));
    expect(error, id).toBeNull();
    expect(run?.currentPath().made.length, id).toBe(replay.moves.length);
  }
});
