/**
 * Makes a search allow the faults that the learner has just seen in a figure. Otherwise, the search could report that
 * something the figure has just shown is impossible.
 */
import type { ProtocolExample } from './catalog-entry.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { faultLinePrefixes, formatScriptLine } from '#simulation/simulator/script-line.ts';

/**
 * Returns a copy of the example that allows every fault in `scriptLines`, such as "Crash A". It raises the fault
 * budget, and removes any node that crashes or pauses from `sheltered` (the nodes that never fail). Returns `null` if
 * the example already allows them all.
 */
export function allowScriptedFaults(
  example: ProtocolExample<AnyProtocol>,
  scriptLines: readonly string[],
): ProtocolExample<AnyProtocol> | null {
  const { config } = example;
  const budgetEntries = (Object.keys(faultLinePrefixes) as (keyof typeof faultLinePrefixes)[]).map((kind) => {
    const count = scriptLines.filter((line) => line.startsWith(faultLinePrefixes[kind])).length;
    return [kind, Math.max(config.budget[kind], count)] as const;
  });
  const crashesOrPauses = (node: number): boolean =>
    (['crash', 'pause'] as const).some((kind) =>
      scriptLines.includes(formatScriptLine(config, { requestsMade: [] }, { kind, node })),
    );
  const sheltered = (config.sheltered ?? []).filter((node) => !crashesOrPauses(node));
  const isAlreadyAllowed =
    budgetEntries.every(([kind, count]) => count === config.budget[kind]) &&
    sheltered.length === (config.sheltered ?? []).length;
  if (isAlreadyAllowed) return null;
  return {
    ...example,
    config: { ...config, sheltered, budget: { ...config.budget, ...Object.fromEntries(budgetEntries) } },
  };
}
