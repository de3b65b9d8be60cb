import type { ComponentChildren } from 'preact';
import { useVisibleRows } from '#view/features/page/list-state.ts';
import { CAME_FROM, href } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { classNames } from '#view/ui/styles/class-names.ts';
import { findBestPassage } from '#study/text-search/best-passage.ts';
import type { SearchDocument } from '#study/text-search/search-documents.ts';
import { getTermWeight } from '#study/text-search/query-terms.ts';
import type { SearchResults, WeightedTerm } from '#study/text-search/rank.ts';
import { stemText } from '#study/text-search/tokenise.ts';
import styles from './search-screen.module.css';

const kindNames: Record<SearchDocument['kind'], string> = {
  section: 'Section',
  concept: 'Concept',
  reference: 'Reference',
  puzzle: 'Puzzle',
  question: 'Question to ask',
  module: 'Module',
  record: import.meta.env.WITHOUT_LAB ? '' : 'Recorded run',
  whatIf: import.meta.env.WITHOUT_LAB ? '' : 'In the lab',
  design: import.meta.env.WITHOUT_LAB ? '' : 'Test your design',
  outage: import.meta.env.WITHOUT_LAB ? '' : 'Real outage',
  check: 'Module check',
  sheet: 'Revision sheet',
  page: 'Page',
  card: 'Card',
  ownCard: 'Your card',
  ownDeck: 'Your deck',
  note: 'Your note',
};

/** How many results are shown at first, and added each time. */
const BATCH = 8;

interface ResultListProps {
  readonly query: string;
  readonly results: SearchResults;
}

export function SearchResultList({ query, results: { found, terms } }: ResultListProps) {
  const { list, count, showMore } = useVisibleRows<HTMLOListElement>(query.trim(), BATCH);
  const hidden = found.length - count;
  return (
    <section class="stack tight">
      <ol class="box lines" aria-label="Results" ref={list}>
        {found.slice(0, count).map((findable) => (
          <Result key={findable.kind + findable.path} findable={findable} terms={terms} />
        ))}
      </ol>
      {hidden > 0 && (
        <Button variant="quiet" onClick={() => showMore(BATCH)}>
          Show {Math.min(hidden, BATCH)} more
        </Button>
      )}
    </section>
  );
}

function Result({ findable, terms }: { readonly findable: SearchDocument; readonly terms: readonly WeightedTerm[] }) {
  const { navigation } = useServices();
  const offerReturn = () => navigation.setNextEntryState(CAME_FROM, 'search');
  const { kind, title, path, about } = findable;
  const passage = findBestPassage(findable, terms);
  const place = passage?.id;
  return (
    <li class={classNames('entry', styles.result)}>
      <a href={href(place ? `${path}#${place}` : path)} onClick={place ? offerReturn : undefined}>
        <bdi>{title}</bdi>
      </a>
      {passage && <p dir="auto">{marked(passage.text, terms)}</p>}
      <p class="quiet">{[kindNames[kind], about].filter(Boolean).join(' · ')}</p>
    </li>
  );
}

/** More than the three lines of a result hold in the widest window. The rest would be laid out, but never shown. */
const START_OF_TEXT = /^[^]{330}\S*(?=\s)/;

/** The text between two marks stays in one piece, because a node for each word slows every key down. */
function marked(whole: string, terms: readonly WeightedTerm[]): ComponentChildren {
  const start = START_OF_TEXT.exec(whole)?.[0];
  const text = start === undefined ? whole : `${start} …`;
  const pieces: ComponentChildren[] = [];
  let end = 0;
  for (const { 0: word, index } of text.matchAll(/\w\w? ?\+ ?\w\b|[\p{L}\p{N}]+/gu)) {
    if (terms.every(({ forms }) => getTermWeight(stemText(word), forms) === 0)) continue;
    pieces.push(text.slice(end, index), <mark>{word}</mark>);
    end = index + word.length;
  }
  return [...pieces, text.slice(end)];
}
