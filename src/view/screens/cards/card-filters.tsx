import { useMemo, useRef } from 'preact/hooks';
import type { ModuleSummary } from '#content/compiled.ts';
import { type CardFilter, type CardState, emptyCardFilter } from '#study/cards/card-filter.ts';
import type { CardList } from '#study/cards/card-list.ts';
import { importDeckId } from '#study/cards/decks.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { useMediaQuery } from '#view/ui/layout/use-media-query.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import { SelectField, toConceptOptions } from '#view/ui/fields/select-field.tsx';
import styles from './cards-screen.module.css';
import { getImportDeckName, learnerWrittenDeck } from './named-decks.ts';

const stateLabels: Readonly<Record<CardState, string>> = {
  due: 'For today',
  missed: 'Often missed',
  new: 'Not started',
  started: 'In your reviews',
  edited: 'Edited',
  away: 'Suspended',
  deleted: 'Deleted',
};

const coursePartOptions = [
  ['core', 'Core'],
  ['optional', 'Go deeper'],
] as const;

/** An imported deck can have thousands of tags. The learner can still search for the ones that the menu leaves out. */
const MAX_MENU_TAGS = 200;

interface CardFiltersProps {
  readonly modules: readonly ModuleSummary[];
  readonly list: CardList | null;
  readonly filter: Omit<CardFilter, 'q'>;
  readonly onChange: (change: Partial<CardFilter>) => void;
}

/** Memoised so that typing in the search field doesn't re-render the menus, which have hundreds of options. */
export function CardFilters(props: CardFiltersProps) {
  const { module, concept, tag, from, show } = props.filter;
  return useMemo(() => <FilterControls {...props} />, [props.list, module, concept, tag, from, show]);
}

/**
 * A row of toggles for the common filters, and a collapsible panel with a menu each for `show` (the card's state),
 * `from` (its origin), `concept` and `tag`.
 */
function FilterControls({ modules, list, filter, onChange }: CardFiltersProps) {
  const isWide = useMediaQuery('(min-width: 1100px)');
  // A wide window opens the menus, but narrowing it doesn't close them.
  const wasWide = useRef(false);
  wasWide.current ||= isWide;
  const tags = useMemo(() => listMostUsedTags(list?.own ?? []), [list?.own]);
  const concepts = useMemo(() => toConceptOptions(list?.collection.deck.concepts ?? []), [list?.collection.deck]);
  const hasOptionalCards = list?.collection.deck.cards.some(({ isDeeper }) => isDeeper);
  const selectedImport = list?.imports.find((deckImport) => importDeckId(deckImport) === filter.from);
  // Pressing a toggle sets the filter `name` to `value`, or clears it if it already has that value.
  const renderToggle = (name: keyof typeof filter, value: string, label: string, isFromMenu = false) => (
    <Button
      isPressed={filter[name] === value}
      onClick={() => onChange({ [name]: filter[name] === value ? '' : value })}
    >
      {label}
      {isFromMenu && <Icon name="cross" />}
    </Button>
  );
  const menus = {
    show: { label: 'Show', options: [['', 'All cards'], ...Object.entries(stateLabels)] },
    from: {
      label: 'From',
      options: [
        ['', 'Anywhere'],
        ['course', 'The course'],
        ...coursePartOptions.filter(([from]) => hasOptionalCards || from === filter.from),
        ['mine', 'Mine'],
        [learnerWrittenDeck.id, learnerWrittenDeck.name],
        // The menu has no entries for choosing a section, key concept or import, except for one that's already
        // selected.
        ...modules
          .flatMap(({ sections, deeper }) => [...sections, ...deeper])
          .map(({ id, title }) => [`section:${id}`, title] as const)
          .filter(([from]) => from === filter.from),
        ...concepts.map(([id, name]) => [`concept:${id}`, name] as const).filter(([from]) => from === filter.from),
        ...(list && selectedImport ? [[filter.from, getImportDeckName(selectedImport, list)] as const] : []),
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
  // Leave out any menu that only has its "any" option.
  const menuNames = (['show', 'from', 'concept', 'tag'] as const).filter((name) => menus[name].options.length > 1);
  // An active filter mustn't be hidden in the collapsed menus, so each gets a toggle unless it already has one.
  const activeMenuNames = menuNames.filter(
    (name) => filter[name] !== '' && !['from=mine', 'show=due'].includes(`${name}=${filter[name]}`),
  );
  return (
    <>
      <div class={styles.toggles} role="group" aria-label="Filters">
        {modules.map(({ id, hue }) => (
          <div key={id} data-hue={hue}>
            {renderToggle('module', id, id)}
          </div>
        ))}
        <div>{renderToggle('from', 'mine', 'Mine')}</div>
        <div>{renderToggle('show', 'due', stateLabels.due)}</div>
        {activeMenuNames.map((name) => (
          <div key={name} class={styles.fromMenu}>
            {renderToggle(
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
          {menuNames.map((name) => (
            <SelectField
              key={name}
              {...menus[name]}
              value={filter[name]}
              onChange={(value) => onChange({ [name]: value })}
            />
          ))}
          {list && <YourCards list={list} onChoose={(change) => onChange({ ...emptyCardFilter, ...change })} />}
        </div>
      </details>
    </>
  );
}

function listMostUsedTags(ownCards: CardList['own']): readonly string[] {
  const countsByTag = new Map<string, number>();
  for (const { card, isDeleted } of ownCards) {
    if (isDeleted || !('text' in card)) continue;
    for (const tag of card.text.tags) countsByTag.set(tag, (countsByTag.get(tag) ?? 0) + 1);
  }
  const topEntries = [...countsByTag].sort((a, b) => b[1] - a[1]).slice(0, MAX_MENU_TAGS);
  return topEntries.map(([tag]) => tag).sort();
}

interface YourCardsProps {
  readonly list: CardList;
  readonly onChoose: (filter: Partial<CardFilter>) => void;
}

/**
 * Shortcuts to the learner's own cards, and to the cards that they've edited or suspended. Empty groups are left out.
 */
function YourCards({ list: { cards, own: ownCards, collection }, onChoose }: YourCardsProps) {
  const rows = cards.flatMap(({ card, isDeleted }) => (isDeleted ? [] : (collection.rows.get(card.id) ?? [])));
  const groups = [
    { name: 'Your own cards', filter: { from: 'mine' }, count: ownCards.filter(({ isDeleted }) => !isDeleted).length },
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
