import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { loadGame } from '#simulation/puzzles/load-game.ts';

export async function loadGameOrThrow(system: PuzzleSystem): Promise<Game> {
  const result = await loadGame(system);
  if (!result.ok) throw new Error(result.error.reason);
  return result.value;
}
