import { assignTermHues } from '#content/figures/term-hues.ts';
import { getLeadershipStatus, getNodeSummary } from '#simulation/lab/guides/guide.ts';
import type { LabMoment } from '#simulation/lab/moment.ts';

/** Assigns a colour to every term that a node is in or has in its log, so that the ring and the logs agree. */
export function getMomentTermHues({ setUp, world }: LabMoment): Record<string, string> {
  const terms = setUp.order.flatMap((node) => [
    getLeadershipStatus(setUp, world, node)?.term ?? 0,
    ...(getNodeSummary(setUp.config, world, node).row?.cells.map(({ term, tag }) => Number(term ?? tag)) ?? []),
  ]);
  return assignTermHues(terms.filter((term) => term > 0));
}
