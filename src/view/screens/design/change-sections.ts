/** The parts of a written change, which the page and the export name alike. */
import type { DesignAdvice } from '#content/simulations/design.ts';
import type { Source } from '#content/reference/source.ts';
import { listCitedSources } from '#view/features/reading/cited-sources.ts';
import { PITFALL_LABEL } from '#device/services/design-review/review-options.ts';

export const CHANGE_SECTION_LABELS = {
  price: 'Cost',
  requires: 'Requirements',
  trap: PITFALL_LABEL,
} as const;

interface Reading {
  readonly label: string;
  readonly links: readonly ReadingLink[];
}

interface ReadingLink {
  readonly author: string;
  readonly title: string;
  readonly name: string;
  readonly url: string | undefined;
}

const linkTo = (author: string, title: string, url: string | undefined): ReadingLink => ({
  author,
  title,
  name: `${author}: ${title}`,
  url,
});

/** The vendor's procedure, or the sources of a change that has none. */
export function getReadingLinks(change: DesignAdvice, sources: readonly Source[]): Reading {
  if (!change.procedure) {
    const links = listCitedSources(change, sources).map(({ author, title, url }) => linkTo(author, title, url));
    return { label: 'Read first', links };
  }
  const links = change.procedure.flatMap(({ source: id, heading, anchor }) => {
    const source = sources.find((each) => each.id === id);
    if (!source) return [];
    const url = source.url && anchor ? `${source.url}#${anchor}` : source.url;
    return linkTo(source.author, heading ?? source.title, url);
  });
  return { label: 'Vendor documentation', links };
}
