import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { loadGame } from '#simulation/puzzles/load-game.ts';

export async function loadGameOrThrow(system: PuzzleSystem): Promise<Game> {
  const loaded = await loadGame(system);
  if (!loaded.ok) throw new Error(loaded.error.reason);
  return loaded.value;
}
