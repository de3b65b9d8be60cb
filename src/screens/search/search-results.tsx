import { useEffect, useRef, useState } from 'preact/hooks';
import type { SearchEntry } from '#content/compiled.ts';
import { href } from '#services/device/navigation-service.ts';
import { Button } from '#ui/controls/button.tsx';
import { classNames } from '#ui/styles/class-names.ts';
import { mentions, type Group } from '#text-search/rank.ts';
import type { SearchModel } from './search-model.ts';
import styles from './search-screen.module.css';

const kindNames: Record<SearchEntry['kind'], string> = {
  section: 'Sections',
  concept: 'Concepts',
  reference: 'Reference',
  puzzle: 'Puzzles',
  question: 'Questions to ask',
  module: 'Modules',
  record: import.meta.env.WITHOUT_LAB ? '' : 'Seen on real servers',
  page: 'Pages',
};

/** How many results of each kind are shown at first, so that the best of the next kind is not far down. */
const SHOWN_OF_A_KIND = 6;

export function SearchResults({ model }: { readonly model: SearchModel }) {
  const groups = model.groups.value;
  return (
    <div class={classNames('page', styles.page)}>
      {groups.map((group) => (
        <ResultGroup key={group.kind} group={group} model={model} isAlone={groups.length === 1} />
      ))}
    </div>
  );
}

interface ResultGroupProps {
  readonly group: Group;
  readonly model: SearchModel;
  readonly isAlone: boolean;
}

function ResultGroup({ group: { kind, entries }, model, isAlone }: ResultGroupProps) {
  const [isOpen, setOpen] = useState(isAlone);
  const shown = isOpen ? entries : entries.slice(0, SHOWN_OF_A_KIND);
  const hidden = entries.length - shown.length;
  const list = useRef<HTMLUListElement>(null);
  const wasAsked = useRef(false);
  useEffect(() => {
    // The button has disappeared, so the focus moves to the first result that it has added.
    if (wasAsked.current) list.current?.querySelectorAll('a')[SHOWN_OF_A_KIND]?.focus();
  }, [isOpen]);
  const open = () => {
    wasAsked.current = true;
    setOpen(true);
  };
  return (
    <section class="stack tight">
      <h2 class="kicker quiet">{kindNames[kind]}</h2>
      <ul class="box lines" ref={list}>
        {shown.map((entry) => (
          <Result key={entry.path} entry={entry} model={model} />
        ))}
      </ul>
      {hidden > 0 && (
        <Button variant="quiet" onClick={open}>
          {hidden} more
        </Button>
      )}
    </section>
  );
}

function Result({ entry, model }: { readonly entry: SearchEntry; readonly model: SearchModel }) {
  const { title, path, about, headings } = entry;
  const meant = model.meant.value;
  const passage = model.passageIn(entry);
  const preview = passage?.text ?? (headings && excerpt(headings, meant));
  return (
    <li class={classNames('entry', styles.result)}>
      <a href={href(passage ? `${path}#${passage.id}` : path)} onClick={passage && offerWayBack}>
        {title}
      </a>
      {preview && <p>{marked(preview, meant)}</p>}
      <p class="quiet">{marked(about, meant)}</p>
    </li>
  );
}

/** Once the router has handled this click, notes in the new history entry that its page leads back to the search. */
function offerWayBack() {
  const { pathname } = location;
  const note = () => {
    if (location.pathname !== pathname) history.replaceState({ left: 'search' }, '');
  };
  addEventListener('click', note, { once: true });
}

function excerpt(headings: readonly string[], meant: readonly string[]): string {
  const matching = headings.filter((heading) => mentions(heading, meant));
  return (matching.length > 0 ? matching : headings).join(' · ');
}

const marked = (text: string, meant: readonly string[]) =>
  text.split(/(\w\w? ?\+ ?\w\b|[\p{L}\p{N}]+)/u).map((part) => (mentions(part, meant) ? <mark>{part}</mark> : part));
