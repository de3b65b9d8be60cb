import type { ComponentChildren } from 'preact';
import { useShownRows } from '#view/features/page/list-state.ts';
import { CAME_FROM, href } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { classNames } from '#view/ui/styles/class-names.ts';
import { answeringPassage } from '#study/text-search/best-passage.ts';
import type { Findable } from '#study/text-search/search-documents.ts';
import { weightIn } from '#study/text-search/query-terms.ts';
import type { SearchResults, WeighedTerm } from '#study/text-search/rank.ts';
import { stemsOf } from '#study/text-search/tokenise.ts';
import styles from './search-screen.module.css';

const kindNames: Record<Findable['kind'], string> = {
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

export function ResultList({ query, results: { found, terms } }: ResultListProps) {
  const { list, count, showMore } = useShownRows<HTMLOListElement>(query.trim(), BATCH);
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

function Result({ findable, terms }: { readonly findable: Findable; readonly terms: readonly WeighedTerm[] }) {
  const { navigation } = useServices();
  const offerReturn = () => navigation.handOver(CAME_FROM, 'search');
  const { kind, title, path, about } = findable;
  const passage = answeringPassage(findable, terms);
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
function marked(whole: string, terms: readonly WeighedTerm[]): ComponentChildren {
  const start = START_OF_TEXT.exec(whole)?.[0];
  const text = start === undefined ? whole : `${start} …`;
  const pieces: ComponentChildren[] = [];
  let end = 0;
  for (const { 0: word, index } of text.matchAll(/\w\w? ?\+ ?\w\b|[\p{L}\p{N}]+/gu)) {
    if (terms.every(({ forms }) => weightIn(stemsOf(word), forms) === 0)) continue;
    pieces.push(text.slice(end, index), <mark>{word}</mark>);
    end = index + word.length;
  }
  return [...pieces, text.slice(end)];
}
