/** The section labels and reading links of a change's description, which the page and the export share. */
import type { DesignAdvice } from '#content/simulations/design.ts';
import type { Source } from '#content/reference/source.ts';
import { listCitedSources } from '#view/features/reading/cited-sources.ts';
import { PITFALL_LABEL } from '#optional/design/services/review-options.ts';

export const CHANGE_SECTION_LABELS = {
  price: 'Cost',
  requires: 'Requirements',
  trap: PITFALL_LABEL,
} as const;

interface ReadingList {
  readonly label: string;
  readonly links: readonly ReadingLink[];
}

interface ReadingLink {
  readonly author: string;
  readonly title: string;
  /** The link's full text: "author: title". */
  readonly name: string;
  readonly url: string | undefined;
}

const createReadingLink = (author: string, title: string, url: string | undefined): ReadingLink => ({
  author,
  title,
  name: `${author}: ${title}`,
  url,
});

/** Returns links to the vendor's procedure for the change or, if there isn't one, to the sources that it cites. */
export function getReadingLinks(change: DesignAdvice, sources: readonly Source[]): ReadingList {
  if (!change.procedure) {
    const links = listCitedSources(change, sources).map(({ author, title, url }) =>
      createReadingLink(author, title, url),
    );
    return { label: 'Read first', links };
  }
  const links = change.procedure.flatMap(({ source: id, heading, anchor }) => {
    const source = sources.find((candidate) => candidate.id === id);
    if (!source) return [];
    const url = source.url && anchor ? `${source.url}#${anchor}` : source.url;
    return createReadingLink(source.author, heading ?? source.title, url);
  });
  return { label: 'Vendor documentation', links };
}
