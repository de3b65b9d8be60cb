import { failed, ok } from '#base/result.ts';
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import {
  findVariationError,
  getVariationErrorField,
  describeVariationError,
} from '#simulation/protocols/kit/variation.ts';
import type { GameEntry } from './games/game-entry.ts';
import { gameCatalog } from './games/game-catalog.ts';
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import type { GameResult } from './game.ts';
import { compileSearchBound, restrictMoves, describeMoveRestriction } from './puzzle-restrictions.ts';
import { createWorldGame } from './world-game.ts';

/** Creates a puzzle's game from a hand-written system (`GameEntry`) or a protocol (`CatalogEntry`). */
export function createGame(entry: CatalogEntry | GameEntry, puzzleSystem: PuzzleSystem): GameResult {
  return 'game' in entry
    ? createHandWrittenGame(entry, puzzleSystem)
    : (createWorldGame(entry, puzzleSystem) as GameResult);
}

/** Loads the code for a round's protocol or hand-written system, and creates its game. */
export async function loadGame(puzzleSystem: PuzzleSystem): Promise<GameResult> {
  const { protocol } = puzzleSystem;
  if (Object.hasOwn(protocolCatalog, protocol)) {
    const loadProtocol = protocolCatalog[protocol];
    if (loadProtocol) return createGame(await loadProtocol(), puzzleSystem);
  }
  const loadEntry = Object.hasOwn(gameCatalog, protocol) ? gameCatalog[protocol] : undefined;
  if (loadEntry) return createGame(await loadEntry(), puzzleSystem);
  const knownIds = [...Object.keys(protocolCatalog), ...Object.keys(gameCatalog)];
  return failed({ path: 'protocol', reason: `there is no protocol ${protocol}; there are ${knownIds.join(', ')}` });
}

/** The keys of a puzzle's system that only apply to clusters, not to hand-written systems. */
const CLUSTER_ONLY_KEYS = [
  'requests',
  'budget',
  'sheltered',
  'names',
  'words',
  'withoutCrown',
  'symmetric',
  'withoutIdle',
] as const;

function createHandWrittenGame(entry: GameEntry, puzzleSystem: PuzzleSystem): GameResult {
  const unsupportedKey = CLUSTER_ONLY_KEYS.find((key) => puzzleSystem[key] !== undefined);
  if (unsupportedKey !== undefined) {
    return failed({ path: unsupportedKey, reason: `${entry.id} is no cluster and has no ${unsupportedKey}` });
  }
  const error = findVariationError(entry, puzzleSystem);
  if (error) return failed({ path: getVariationErrorField(error), reason: describeVariationError(error) });
  const { system, nodes, bounds, draw, ...rules } = entry.game(
    puzzleSystem.broken,
    puzzleSystem.size,
    puzzleSystem.options,
  );
  const isWithinResult = compileSearchBound(puzzleSystem, rules, system.init(), () => true);
  if (!isWithinResult.ok) return isWithinResult;
  const boundedSystem = {
    ...system,
    moves: (state: unknown) => (isWithinResult.value(state) ? system.moves(state) : []),
  };
  const playableSystem = restrictMoves(boundedSystem, puzzleSystem.moves, rules.listMoveNames);
  return ok({
    ...rules,
    system: playableSystem,
    searchSystem: playableSystem,
    isWithin: isWithinResult.value,
    names: nodes,
    bounds: [...bounds, ...(puzzleSystem.bounds ?? []), ...describeMoveRestriction(puzzleSystem)],
    picture: { kind: 'steps', draw },
  });
}
