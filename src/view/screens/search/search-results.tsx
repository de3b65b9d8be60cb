import type { ComponentChildren } from 'preact';
import { useVisibleRows } from '#view/features/page/list-state.ts';
import { CAME_FROM, href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { classNames } from '#view/ui/styles/class-names.ts';
import { findBestPassage } from '#study/text-search/best-passage.ts';
import type { SearchDocument } from '#study/text-search/search-documents.ts';
import { getTermWeight } from '#study/text-search/query-terms.ts';
import type { SearchResults, WeightedTerm } from '#study/text-search/rank.ts';
import { stemText } from '#study/text-search/tokenise.ts';
import styles from './search-screen.module.css';

const kindLabels: Record<SearchDocument['kind'], string> = {
  section: 'Section',
  concept: 'Concept',
  reference: 'Reference',
  puzzle: 'Puzzle',
  question: 'Question to ask',
  module: 'Module',
  record: 'Recorded run',
  whatIf: 'In the lab',
  design: 'Test your design',
  outage: 'Real outage',
  check: 'Module check',
  quiz: 'Concept quiz',
  sheet: 'Revision sheet',
  page: 'Page',
  card: 'Card',
  ownCard: 'Your card',
  ownDeck: 'Your deck',
  note: 'Your note',
};

/** How many results are shown at first, and how many each "Show more" adds. */
const PAGE_SIZE = 8;

interface SearchResultListProps {
  readonly query: string;
  readonly results: SearchResults;
}

export function SearchResultList({ query, results: { matches, terms } }: SearchResultListProps) {
  const { list, count, showMore } = useVisibleRows<HTMLOListElement>(query.trim(), PAGE_SIZE);
  const hiddenCount = matches.length - count;
  return (
    <section class="stack tight">
      <ol class="box lines" aria-label="Results" ref={list}>
        {matches.slice(0, count).map((match) => (
          <SearchResultItem key={match.kind + match.path} match={match} terms={terms} />
        ))}
      </ol>
      {hiddenCount > 0 && (
        <Button variant="quiet" onClick={() => showMore(PAGE_SIZE)}>
          Show {Math.min(hiddenCount, PAGE_SIZE)} more
        </Button>
      )}
    </section>
  );
}

function SearchResultItem({
  match,
  terms,
}: {
  readonly match: SearchDocument;
  readonly terms: readonly WeightedTerm[];
}) {
  const { navigation } = useServices();
  // A link into the middle of a page scrolls the header's back arrow out of view, so it gets a pinned button too.
  const enableBackToSearch = () => navigation.setNextEntryState(CAME_FROM, 'search');
  const { kind, title, path, about } = match;
  const passage = findBestPassage(match, terms);
  const target = passage?.id ? `${path}#${passage.id}` : path;
  return (
    <li class={classNames('entry', styles.result)}>
      <a href={href(target)} onClick={target.includes('#') ? enableBackToSearch : undefined}>
        <bdi>{title}</bdi>
      </a>
      {passage && <p dir="auto">{highlightTerms(passage.text, terms)}</p>}
      <p class="quiet">{[kindLabels[kind], about].filter(Boolean).join(' · ')}</p>
    </li>
  );
}

/**
 * Matches the first 330 characters of a longer text, plus the rest of the last word. That's more than a result's three
 * lines hold in the widest window, so any further text would be laid out but never seen.
 */
const SNIPPET_PATTERN = /^[^]{330}\S*(?=\s)/;

/**
 * Truncates the text, and wraps each word that matches a term in `<mark>`. The text between two highlights stays a
 * single node, because a node for each word would slow down every keystroke.
 */
function highlightTerms(fullText: string, terms: readonly WeightedTerm[]): ComponentChildren {
  const snippet = SNIPPET_PATTERN.exec(fullText)?.[0];
  const text = snippet === undefined ? fullText : `${snippet} …`;
  const nodes: ComponentChildren[] = [];
  let previousMatchEnd = 0;
  // Match each word, treating a short sum such as "r + w" as a single word.
  for (const { 0: word, index } of text.matchAll(/\w\w? ?\+ ?\w\b|[\p{L}\p{N}]+/gu)) {
    if (terms.every(({ forms }) => getTermWeight(stemText(word), forms) === 0)) continue;
    nodes.push(text.slice(previousMatchEnd, index), <mark>{word}</mark>);
    previousMatchEnd = index + word.length;
  }
  return [...nodes, text.slice(previousMatchEnd)];
}
