import { expect } from 'vitest';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import type { CellRow, NodeFact, NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { nodeName } from '#simulation/simulator/node-name.ts';
import type { RunConfig } from '#simulation/simulator/world.ts';
import { resolveMoveSentences } from './protocol-runs.ts';

/**
 * Applies moves starting from the initial world, and checks a node's summary after each one. Each row has the move's
 * sentence and the expected summary of the named node, such as "A: in charge; voted for A (on disk)". A row without a
 * summary just applies its move.
 */
export function expectSummaries<P extends AnyProtocol>(
  config: RunConfig<P>,
  rows: readonly (readonly [move: string, summary?: string])[],
): void {
  const moves = resolveMoveSentences(
    config,
    rows.map(([move]) => move),
  );
  let world = initialWorld(config);
  const actualRows = rows.map(([sentence, expected], index) => {
    world = applyMove(config, world, moves[index] as (typeof moves)[number]);
    if (expected === undefined) return [sentence];
    const nodeId = world.nodes.findIndex((_, node) => expected.startsWith(`${nodeName(config, node)}: `));
    const { durable, volatile, clock = 0 } = world.nodes[nodeId] ?? {};
    const summary = config.protocol.labels.summary(durable, volatile ?? null, nodeId, clock);
    return [sentence, `${nodeName(config, nodeId)}: ${formatNodeSummary(summary)}`];
  });
  expect(actualRows).toEqual(rows);
}

/** Formats a summary as, for example, "in charge; voted for A (on disk)". */
export function formatNodeSummary({ isInCharge, facts = [], row }: NodeSummary): string {
  const parts = [...(isInCharge ? ['in charge'] : []), ...facts.map(formatFact), ...(row ? [formatCellRow(row)] : [])];
  return parts.join('; ') || 'nothing';
}

const formatFact = ({ name, value, isOnDisk }: NodeFact): string => `${name} ${value}${isOnDisk ? ' (on disk)' : ''}`;

/** Formats each cell like "x:1 committed", where 1 is its tag. */
function formatCellRow({ name, cells, isOnDisk }: CellRow): string {
  const cellTexts = cells.map(({ text, tag, mark }) => `${text}${tag ? `:${tag}` : ''}${mark ? ` ${mark}` : ''}`);
  return `${name} [${cellTexts.join(', ')}]${isOnDisk ? ' (on disk)' : ''}`;
}
