import { huesOfTerms } from '#content/figures/term-hues.ts';
import { standingOf, summaryOf } from '#simulation/lab/guides/guide.ts';
import type { Moment } from '#simulation/lab/moment.ts';

/** The colour of every term that a node is in or has in its log, so that the ring and the logs agree. */
export function termHuesAt({ setUp, world }: Moment): Record<string, string> {
  const terms = setUp.order.flatMap((node) => [
    standingOf(setUp, world, node)?.term ?? 0,
    ...(summaryOf(setUp.config, world, node).row?.cells.map(({ term, tag }) => Number(term ?? tag)) ?? []),
  ]);
  return huesOfTerms(terms.filter((term) => term > 0));
}
