import { assignTermHues } from '#content/figures/term-hues.ts';
import { getLeadershipStatus, getNodeSummary } from '#optional/lab/rules/guides/guide.ts';
import type { LabMoment } from '#optional/lab/rules/moment.ts';

/**
 * Assigns a colour to each node's current term and to each term in its log, so that a term has the same colour
 * everywhere on the board.
 */
export function getMomentTermHues({ setUp, world }: LabMoment): Record<string, string> {
  const terms = setUp.order.flatMap((node) => [
    getLeadershipStatus(setUp, world, node)?.term ?? 0,
    // A log entry with no value has a `term`. For any other entry, the term is in its `tag`, if it has one.
    ...(getNodeSummary(setUp.config, world, node).row?.cells.map(({ term, tag }) => Number(term ?? tag)) ?? []),
  ]);
  // This drops the 0 of a node with no term, and the `NaN` of an entry whose tag isn't a number.
  return assignTermHues(terms.filter((term) => term > 0));
}
