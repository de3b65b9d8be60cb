import { useMemo, useRef } from 'preact/hooks';
import type { ModuleSummary } from '#content/compiled.ts';
import { type CardFilter, type CardState, emptyCardFilter } from '#device/services/cards/card-filter.ts';
import type { CardList } from '#device/services/cards/card-list.ts';
import { importDeckId } from '#device/services/cards/decks.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { useMediaQuery } from '#view/ui/layout/use-media-query.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import { SelectField, toConceptOptions } from '#view/features/cards/select-field.tsx';
import styles from './cards-screen.module.css';
import { getImportDeckName, writtenDeck } from './named-decks.ts';

const stateNames: Readonly<Record<CardState, string>> = {
  due: 'For today',
  missed: 'Often missed',
  new: 'Not started',
  started: 'In your reviews',
  edited: 'Edited',
  away: 'Suspended',
  deleted: 'Deleted',
};

const courseParts = [
  ['core', 'Core'],
  ['optional', 'Go deeper'],
] as const;

/** An imported deck can have thousands of tags. The search finds those that the menu leaves out. */
const MOST_TAGS = 200;

interface CardFiltersProps {
  readonly modules: readonly ModuleSummary[];
  readonly list: CardList | null;
  readonly filter: Omit<CardFilter, 'q'>;
  readonly onChange: (change: Partial<CardFilter>) => void;
}

/** The menus have hundreds of options, so a keystroke in the search does not draw them again. */
export function CardFilters(props: CardFiltersProps) {
  const { module, concept, tag, from, show } = props.filter;
  return useMemo(() => <Filters {...props} />, [props.list, module, concept, tag, from, show]);
}

function Filters({ modules, list, filter, onChange }: CardFiltersProps) {
  const isWide = useMediaQuery('(min-width: 1100px)');
  // A wide window opens the menus, but narrowing it doesn't close them.
  const wasWide = useRef(false);
  wasWide.current ||= isWide;
  const tags = useMemo(() => mostUsedTags(list?.own ?? []), [list?.own]);
  const concepts = useMemo(() => toConceptOptions(list?.collection.deck.concepts ?? []), [list?.collection.deck]);
  const hasOptionalCards = list?.collection.deck.cards.some(({ isDeeper }) => isDeeper);
  const imported = list?.imports.find((each) => importDeckId(each) === filter.from);
  const toggle = (name: keyof typeof filter, value: string, words: string, isFromMenu = false) => (
    <Button
      isPressed={filter[name] === value}
      onClick={() => onChange({ [name]: filter[name] === value ? '' : value })}
    >
      {words}
      {isFromMenu && <Icon name="cross" />}
    </Button>
  );
  const menus = {
    show: { label: 'Show', options: [['', 'All cards'], ...Object.entries(stateNames)] },
    from: {
      label: 'From',
      options: [
        ['', 'Anywhere'],
        ['course', 'The course'],
        ...courseParts.filter(([from]) => hasOptionalCards || from === filter.from),
        ['mine', 'Mine'],
        [writtenDeck.id, writtenDeck.name],
        ...modules
          .flatMap(({ sections, deeper }) => [...sections, ...deeper])
          .map(({ id, title }) => [`section:${id}`, title] as const)
          .filter(([from]) => from === filter.from),
        ...concepts.map(([id, name]) => [`concept:${id}`, name] as const).filter(([from]) => from === filter.from),
        ...(list && imported ? [[filter.from, getImportDeckName(imported, list)] as const] : []),
      ],
    },
    concept: { label: 'Concept', options: [['', 'Any concept'], ...concepts] },
    tag: {
      label: 'Tag',
      options: [
        ['', 'Any tag'],
        ...[...new Set([filter.tag, ...tags])].filter(Boolean).map((tag) => [tag, tag] as const),
      ],
    },
  } as const;
  const names = (['show', 'from', 'concept', 'tag'] as const).filter((name) => menus[name].options.length > 1);
  // The folded menus must not hide a filter that is on.
  const others = names.filter(
    (name) => filter[name] !== '' && !['from=mine', 'show=due'].includes(`${name}=${filter[name]}`),
  );
  return (
    <>
      <div class={styles.toggles} role="group" aria-label="Filters">
        {modules.map(({ id, hue }) => (
          <div key={id} data-hue={hue}>
            {toggle('module', id, id)}
          </div>
        ))}
        <div>{toggle('from', 'mine', 'Mine')}</div>
        <div>{toggle('show', 'due', stateNames.due)}</div>
        {others.map((name) => (
          <div key={name} class={styles.fromMenu}>
            {toggle(
              name,
              filter[name],
              menus[name].options.find(([value]) => value === filter[name])?.[1] ?? filter[name],
              true,
            )}
          </div>
        ))}
      </div>
      <details class={styles.more} open={wasWide.current && list !== null}>
        <summary>
          <span class="hidden-text">More filters</span>
          <Icon name="filters" />
        </summary>
        <div class={styles.menus}>
          {names.map((name) => (
            <SelectField
              key={name}
              {...menus[name]}
              value={filter[name]}
              onChange={(value) => onChange({ [name]: value })}
            />
          ))}
          {list && <YourCards list={list} onChoose={(part) => onChange({ ...emptyCardFilter, ...part })} />}
        </div>
      </details>
    </>
  );
}

function mostUsedTags(own: CardList['own']): readonly string[] {
  const uses = new Map<string, number>();
  for (const { card, isDeleted } of own) {
    if (isDeleted || !('text' in card)) continue;
    for (const tag of card.text.tags) uses.set(tag, (uses.get(tag) ?? 0) + 1);
  }
  const mostUsed = [...uses].sort((one, other) => other[1] - one[1]).slice(0, MOST_TAGS);
  return mostUsed.map(([tag]) => tag).sort();
}

interface YourCardsProps {
  readonly list: CardList;
  readonly onChoose: (filter: Partial<CardFilter>) => void;
}

/** Leads to the cards that the learner has written, edited or taken out of the reviews, if there are any. */
function YourCards({ list: { cards, own, collection }, onChoose }: YourCardsProps) {
  const rows = cards.flatMap(({ card, isDeleted }) => (isDeleted ? [] : (collection.rows.get(card.id) ?? [])));
  const groups = [
    { name: 'Your own cards', filter: { from: 'mine' }, count: own.filter(({ isDeleted }) => !isDeleted).length },
    { name: 'Edited cards', filter: { show: 'edited' }, count: rows.filter(({ reworded }) => reworded).length },
    { name: 'Suspended cards', filter: { show: 'away' }, count: rows.filter(({ isSuspended }) => isSuspended).length },
  ].filter(({ count }) => count > 0);
  if (groups.length === 0) return null;
  return (
    <div class={`box lines ${styles.yours}`} role="group" aria-label="Your cards">
      {groups.map(({ name, filter, count }) => (
        <button key={name} class={styles.card} type="button" onClick={() => onChoose(filter)}>
          {name} <span class="quiet end">{count}</span>
        </button>
      ))}
    </div>
  );
}
