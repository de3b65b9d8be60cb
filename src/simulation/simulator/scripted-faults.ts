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

/** Finds the fault or repair that a sentence describes, even if it is not possible at the moment. */
export function parseFaultLine(config: RunConfig<AnyProtocol>, wanted: string): Move<AnyProtocol> | undefined {
  const nodes = Array.from({ length: config.size }, (_, node) => node);
  const ofNodes = nodes.flatMap((node) =>
    (['crash', 'restart', 'pause', 'resume', 'tick'] as const).map((kind): Move<AnyProtocol> => ({ kind, node })),
  );
  const ofLinks = nodes.flatMap((low) =>
    nodes
      .slice(low + 1)
      .flatMap((high) => (['cut', 'heal'] as const).map((kind): Move<AnyProtocol> => ({ kind, between: [low, high] }))),
  );
  return [...ofNodes, ...ofLinks].find((move) => formatScriptLine(config, { requestsMade: [] }, move) === wanted);
}
