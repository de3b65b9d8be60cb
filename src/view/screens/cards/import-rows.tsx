import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { counted } from '#base/counted.ts';
import { keyOfOwnCard } from '#content/own-card-id.ts';
import { type Import, nameInLabel } from '#progress/imports.ts';
import { noFilter, queryOfFilter } from '#services/cards/card-filter.ts';
import type { CardList } from '#services/cards/card-list.ts';
import { filteredQueue } from '#services/cards/filtered-queue.ts';
import { href } from '#services/device/navigation-service.ts';
import { Button } from '#ui/controls/button.tsx';
import type { CardsModel } from './cards-model.ts';
import { cardsOf } from './import-changes.ts';
import { RemoveDialog, SplitDialog } from './import-dialogs.tsx';
import styles from './import-rows.module.css';

/** More imports than these wait behind a button, so that the cards below stay in reach. */
const FIRST_IMPORTS = 3;

const dialogs = { remove: RemoveDialog, split: SplitDialog };

interface ImportRowsProps {
  readonly model: CardsModel;
  readonly list: CardList;
  /** Called with the filter `from` of the import whose cards the learner wants to see, or with nothing for all cards. */
  readonly onShow: (from: string) => void;
}

/** A row for each import. A filter hides them, unless it is for one import or for all own cards. */
export function ImportRows({ model, list, onShow }: ImportRowsProps) {
  const [showsAll, setShowsAll] = useState(false);
  const [asked, setAsked] = useState<{ readonly dialog: keyof typeof dialogs; readonly id: string }>();
  const rows = useRef<HTMLUListElement>(null);
  useLayoutEffect(() => {
    if (showsAll) rows.current?.children[FIRST_IMPORTS]?.querySelector('button')?.focus();
  }, [showsAll]);
  const withCards = useMemo(() => importsWithCards(list), [list]);
  const { from, ...others } = model.filter.value;
  const isFiltered = queryOfFilter(others) !== '';
  const listed = withCards.filter(({ id }) => !isFiltered && ['', 'mine', `import:${id}`].includes(from));
  if (listed.length === 0) return null;
  const shown = showsAll ? listed : listed.slice(0, FIRST_IMPORTS);
  const chosen = listed.find(({ id }) => id === asked?.id);
  const AskingDialog = asked && dialogs[asked.dialog];
  return (
    <>
      <ul class={styles.imports} ref={rows} aria-label="Imports">
        {shown.map((each) => (
          <ImportRow
            key={each.id}
            shown={each}
            name={nameAmong(each, withCards)}
            list={list}
            isOpen={from === `import:${each.id}`}
            onShow={onShow}
            onAsk={(dialog) => setAsked({ dialog, id: each.id })}
          />
        ))}
      </ul>
      {listed.length > shown.length && (
        <Button onClick={() => setShowsAll(true)}>Show {counted(listed.length - shown.length, 'more import')}</Button>
      )}
      {chosen && AskingDialog && (
        <AskingDialog
          {...{ chosen, list }}
          onClose={() => setAsked(undefined)}
          onApply={(change) => {
            setAsked(undefined);
            if (from === `import:${chosen.id}`) onShow('mine');
            void model.apply(change);
          }}
        />
      )}
    </>
  );
}

function importsWithCards({ imports, own }: CardList): readonly Import[] {
  const present = new Set(own.filter(({ isDeleted }) => !isDeleted).map(({ card }) => keyOfOwnCard(card.id)));
  return imports.filter(({ keys }) => [...keys].some((key) => present.has(key)));
}

/** Imports with the same name are told apart by their times. */
function nameAmong({ id, label }: Import, all: readonly Import[]): string {
  const name = nameInLabel(label);
  return all.some((other) => other.id !== id && nameInLabel(other.label) === name) ? label : name;
}

interface ImportRowProps extends Pick<ImportRowsProps, 'list' | 'onShow'> {
  readonly shown: Import;
  readonly name: string;
  /** Whether the list below has only its cards. */
  readonly isOpen: boolean;
  readonly onAsk: (dialog: keyof typeof dialogs) => void;
}

function ImportRow({ shown, name, list, isOpen, onShow, onAsk }: ImportRowProps) {
  const from = `import:${shown.id}`;
  const { cards, due, fresh } = useMemo(() => {
    const found = cardsOf(shown, list);
    const { entries } = filteredQueue(list, { ...noFilter, from }, found);
    const fresh = entries.filter(({ isNew }) => isNew).length;
    return { cards: found.length, due: entries.length - fresh, fresh };
  }, [shown]);
  const counts = [counted(cards, 'card'), due > 0 ? `${due} due` : 'none due', fresh > 0 && `${fresh} new today`];
  const of = <span class="hidden-text"> {name}</span>;
  return (
    <li>
      <button
        class={styles.name}
        type="button"
        data-print="yes"
        aria-pressed={isOpen}
        onClick={() => onShow(isOpen ? '' : from)}
      >
        <bdi>{name}</bdi> <span class="quiet">{counts.filter(Boolean).join(' · ')}</span>
      </button>
      <div class={styles.actions}>
        {due + fresh > 0 && (
          <Button variant="quiet" href={href(`/review/${queryOfFilter({ from })}`)}>
            Review{of}
          </Button>
        )}
        <Button variant="quiet" href={href(`/cards/import/?update=${shown.id}`)}>
          Update{of}
        </Button>
        {shown.isJoined && (
          <Button variant="quiet" onClick={() => onAsk('split')}>
            Split{of}
          </Button>
        )}
        <Button variant="quiet" onClick={() => onAsk('remove')}>
          Remove{of}
        </Button>
      </div>
    </li>
  );
}
