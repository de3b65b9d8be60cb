import { failed } from '#base/result.ts';
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import { gameCatalog } from '#simulation/puzzles/games/game-catalog.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import type { GameResult } from '#simulation/puzzles/game.ts';
import { createGame } from '#simulation/puzzles/load-game.ts';

/** Loads one entry after the other, because knip’s module loader hands out half-loaded modules if they share imports. */
async function loaded<Entry>(registry: Readonly<Record<string, () => Promise<Entry>>>) {
  const entries = new Map<string, Entry>();
  for (const [id, load] of Object.entries(registry)) entries.set(id, await load());
  return entries;
}

/** Every protocol, already loaded, because the build needs them all. */
export const loadedProtocols = await loaded(protocolCatalog);
const gameEntries = await loaded(gameCatalog);

/** The game of a round, without waiting for its protocol to load as the app has to. */
export function createGameSync(system: PuzzleSystem): GameResult {
  const entry = loadedProtocols.get(system.protocol) ?? gameEntries.get(system.protocol);
  if (entry !== undefined) return createGame(entry, system);
  const known = [...loadedProtocols.keys(), ...gameEntries.keys()];
  return failed({ path: 'protocol', reason: `there is no protocol ${system.protocol}; there are ${known.join(', ')}` });
}
