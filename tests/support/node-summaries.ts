import { expect } from 'vitest';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import type { CellRow, NodeFact, NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { nodeName } from '#simulation/simulator/node-name.ts';
import type { RunConfig } from '#simulation/simulator/world.ts';
import { resolveMoveSentences } from './protocol-runs.ts';

/**
 * Plays moves from the first world on, and checks what a node holds after each of them. A row has the move as a
 * sentence, and what the named node then holds, such as "A: in charge; voted for A (on disk)". A row without the second
 * part only moves on.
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
  const found = rows.map(([said, expected], index) => {
    world = applyMove(config, world, moves[index] as (typeof moves)[number]);
    if (expected === undefined) return [said];
    const self = world.nodes.findIndex((_, node) => expected.startsWith(`${nodeName(config, node)}: `));
    const { durable, volatile, clock = 0 } = world.nodes[self] ?? {};
    const summary = config.protocol.labels.summary(durable, volatile ?? null, self, clock);
    return [said, `${nodeName(config, self)}: ${formatNodeSummary(summary)}`];
  });
  expect(found).toEqual(rows);
}

/** Such as "in charge; voted for A (on disk)". */
export function formatNodeSummary({ isInCharge, facts = [], row }: NodeSummary): string {
  const parts = [...(isInCharge ? ['in charge'] : []), ...facts.map(factText), ...(row ? [rowText(row)] : [])];
  return parts.join('; ') || 'nothing';
}

const factText = ({ name, value, isOnDisk }: NodeFact): string => `${name} ${value}${isOnDisk ? ' (on disk)' : ''}`;

/** Each cell is written like "x:1 committed", where 1 is its tag. */
function rowText({ name, cells, isOnDisk }: CellRow): string {
  const texts = cells.map(({ text, tag, mark }) => `${text}${tag ? `:${tag}` : ''}${mark ? ` ${mark}` : ''}`);
  return `${name} [${texts.join(', ')}]${isOnDisk ? ' (on disk)' : ''}`;
}
