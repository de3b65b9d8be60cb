import { failed } from '#base/result.ts';
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import { gameCatalog } from '#simulation/puzzles/games/game-catalog.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import type { GameResult } from '#simulation/puzzles/game.ts';
import { createGame } from '#simulation/puzzles/load-game.ts';

/** Loads the entries one at a time, because knip's module loader returns half-loaded modules if they share imports. */
async function loadCatalog<Entry>(catalog: Readonly<Record<string, () => Promise<Entry>>>) {
  const entries = new Map<string, Entry>();
  for (const [id, load] of Object.entries(catalog)) entries.set(id, await load());
  return entries;
}

/** Every protocol, loaded up front because the build needs them all. */
export const loadedProtocols = await loadCatalog(protocolCatalog);
const gameEntries = await loadCatalog(gameCatalog);

/**
 * Creates a round's game synchronously, which only works because everything is loaded up front. `system.protocol` names
 * either a protocol or a hand-written game.
 */
export function createGameSync(system: PuzzleSystem): GameResult {
  const entry = loadedProtocols.get(system.protocol) ?? gameEntries.get(system.protocol);
  if (entry !== undefined) return createGame(entry, system);
  const availableIds = [...loadedProtocols.keys(), ...gameEntries.keys()];
  return failed({
    path: 'protocol',
    reason: `there is no protocol ${system.protocol}; there are ${availableIds.join(', ')}`,
  });
}
