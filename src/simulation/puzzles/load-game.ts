import { failed, ok } from '#base/result.ts';
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import { findVariationError, variationErrorPath, describeVariationError } from '#simulation/protocols/kit/variation.ts';
import type { GameEntry } from './games/game-entry.ts';
import { gameCatalog } from './games/game-catalog.ts';
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import type { GameResult } from './game.ts';
import { compileSearchBound, restrictMoves, describeMoveRestriction } from './puzzle-restrictions.ts';
import { createWorldGame } from './world-game.ts';

export function createGame(entry: CatalogEntry | GameEntry, puzzle: PuzzleSystem): GameResult {
  return 'game' in entry ? handGame(entry, puzzle) : (createWorldGame(entry, puzzle) as GameResult);
}

/** Loads the code of a round's protocol, and makes its game. */
export async function loadGame(puzzle: PuzzleSystem): Promise<GameResult> {
  const { protocol } = puzzle;
  if (Object.hasOwn(protocolCatalog, protocol)) {
    const load = protocolCatalog[protocol];
    if (load) return createGame(await load(), puzzle);
  }
  const load = Object.hasOwn(gameCatalog, protocol) ? gameCatalog[protocol] : undefined;
  if (load) return createGame(await load(), puzzle);
  const known = [...Object.keys(protocolCatalog), ...Object.keys(gameCatalog)];
  return failed({ path: 'protocol', reason: `there is no protocol ${protocol}; there are ${known.join(', ')}` });
}

/** The parts of a puzzle's system that only apply to clusters, and not to hand-written systems. */
const ofClusters = [
  'requests',
  'budget',
  'sheltered',
  'names',
  'words',
  'withoutCrown',
  'symmetric',
  'withoutIdle',
] as const;

/** Turns a hand-written system into a game. */
function handGame(entry: GameEntry, puzzle: PuzzleSystem): GameResult {
  const alien = ofClusters.find((part) => puzzle[part] !== undefined);
  if (alien !== undefined) return failed({ path: alien, reason: `${entry.id} is no cluster and has no ${alien}` });
  const error = findVariationError(entry, puzzle);
  if (error) return failed({ path: variationErrorPath(error), reason: describeVariationError(error) });
  const { system, nodes, bounds, draw, ...rest } = entry.game(puzzle.broken, puzzle.size, puzzle.options);
  const within = compileSearchBound(puzzle, rest, system.init(), () => true);
  if (!within.ok) return within;
  const bounded = {
    ...system,
    moves: (state: unknown) => (within.value(state) ? system.moves(state) : []),
  };
  const played = restrictMoves(bounded, puzzle.moves, rest.listMoveNames);
  return ok({
    ...rest,
    system: played,
    searchSystem: played,
    isWithin: within.value,
    names: nodes,
    bounds: [...bounds, ...(puzzle.bounds ?? []), ...describeMoveRestriction(puzzle)],
    picture: { kind: 'steps', draw },
  });
}
