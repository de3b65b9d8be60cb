import { failed } from '#base/result.ts';
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import { games } from '#simulation/puzzles/games/game-catalog.ts';
import { catalog } from '#simulation/protocols/catalog.ts';
import type { GameResult } from '#simulation/puzzles/game.ts';
import { gameOf } from '#simulation/puzzles/load-game.ts';

/** Loads one entry after the other, because knip’s module loader hands out half-loaded modules if they share imports. */
async function loaded<Entry>(registry: Readonly<Record<string, () => Promise<Entry>>>) {
  const entries = new Map<string, Entry>();
  for (const [id, load] of Object.entries(registry)) entries.set(id, await load());
  return entries;
}

/** Every protocol, already loaded, because the build needs them all. */
export const catalogEntries = await loaded(catalog);
const gameEntries = await loaded(games);

/** The game of a round, without waiting for its protocol to load as the app has to. */
export function gameFor(system: PuzzleSystem): GameResult {
  const entry = catalogEntries.get(system.protocol) ?? gameEntries.get(system.protocol);
  if (entry !== undefined) return gameOf(entry, system);
  const known = [...catalogEntries.keys(), ...gameEntries.keys()];
  return failed({ path: 'protocol', reason: `there is no protocol ${system.protocol}; there are ${known.join(', ')}` });
}
