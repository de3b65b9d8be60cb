import type { Move } from './move.ts';
import type { AnyProtocol } from './protocol.ts';
import { formatScriptLine } from './script-line.ts';
import type { FaultBudget, RunConfig } from './world.ts';

/** A script may use any fault any number of times. */
export const unlimitedFaults: FaultBudget = {
  crashes: Infinity,
  drops: Infinity,
  duplicates: Infinity,
  pauses: Infinity,
  cuts: Infinity,
  ticks: Infinity,
  fires: Infinity,
};

/** Returns the fault or repair that a script line describes, whether or not the move is currently possible. */
export function parseFaultLine(config: RunConfig<AnyProtocol>, line: string): Move<AnyProtocol> | undefined {
  const nodes = Array.from({ length: config.size }, (_, node) => node);
  const nodeMoves = nodes.flatMap((node) =>
    (['crash', 'restart', 'pause', 'resume', 'tick'] as const).map((kind): Move<AnyProtocol> => ({ kind, node })),
  );
  const linkMoves = nodes.flatMap((low) =>
    nodes
      .slice(low + 1)
      .flatMap((high) => (['cut', 'heal'] as const).map((kind): Move<AnyProtocol> => ({ kind, between: [low, high] }))),
  );
  return [...nodeMoves, ...linkMoves].find((move) => formatScriptLine(config, { requestsMade: [] }, move) === line);
}
