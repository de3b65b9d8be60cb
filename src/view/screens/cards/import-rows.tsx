import { useMemo, useState } from 'preact/hooks';
import { counted } from '#base/counted.ts';
import type { Import } from '#progress/imports.ts';
import { noFilter, queryOfFilter } from '#services/cards/card-filter.ts';
import type { CardList } from '#services/cards/card-list.ts';
import { filteredQueue } from '#services/cards/filtered-queue.ts';
import { href } from '#services/device/navigation-service.ts';
import { Button } from '#ui/controls/button.tsx';
import { useShownRows } from '#features/page/list-state.ts';
import type { CardsModel } from './cards-model.ts';
import { importsWithCards, nameAmong } from './decks.ts';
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
  const { list: rows, count, showMore } = useShownRows<HTMLUListElement>('', FIRST_IMPORTS, 'shownImports');
  const [asked, setAsked] = useState<{ readonly dialog: keyof typeof dialogs; readonly id: string }>();
  const withCards = useMemo(() => importsWithCards(list), [list]);
  const { from, ...others } = model.filter.value;
  const isFiltered = queryOfFilter(others) !== '';
  const listed = withCards.filter(({ id }) => !isFiltered && ['', 'mine', `import:${id}`].includes(from));
  if (listed.length === 0) return null;
  const shown = listed.slice(0, count);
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
        <Button onClick={() => showMore(listed.length)}>
          Show {counted(listed.length - shown.length, 'more import')}
        </Button>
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
