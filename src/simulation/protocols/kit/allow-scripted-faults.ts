/**
 * Makes a search allow the faults that the learner has just seen in a figure. Otherwise, the search could call
 * something impossible that the figure has shown.
 */
import type { ProtocolExample } from './catalog-entry.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { faultLinePrefixes, formatScriptLine } from '#simulation/simulator/script-line.ts';

/**
 * The example with at least the faults among `moves`, which are lines of a script, or `null` if it already allows all of them.
 */
export function allowScriptedFaults(
  example: ProtocolExample<AnyProtocol>,
  moves: readonly string[],
): ProtocolExample<AnyProtocol> | null {
  const { config } = example;
  const shown = (Object.keys(faultLinePrefixes) as (keyof typeof faultLinePrefixes)[]).map((kind) => {
    const count = moves.filter((move) => move.startsWith(faultLinePrefixes[kind])).length;
    return [kind, Math.max(config.budget[kind], count)] as const;
  });
  const hasFailed = (node: number): boolean =>
    (['crash', 'pause'] as const).some((kind) =>
      moves.includes(formatScriptLine(config, { requestsMade: [] }, { kind, node })),
    );
  const sheltered = (config.sheltered ?? []).filter((node) => !hasFailed(node));
  const isAllowed =
    shown.every(([kind, count]) => count === config.budget[kind]) &&
    sheltered.length === (config.sheltered ?? []).length;
  if (isAllowed) return null;
  return { ...example, config: { ...config, sheltered, budget: { ...config.budget, ...Object.fromEntries(shown) } } };
}
