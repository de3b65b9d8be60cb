import type { ComponentChildren } from 'preact';
import type { TableNode } from '#simulator/table.ts';
import cellStyles from '#ui/answers/cell.module.css';
import { Icon } from '#ui/styles/icon.tsx';
import styles from './node-card.module.css';
import { nodeSentences, nodeView, type Changeable, type Holdings, type RowView } from './node-view.ts';

interface NodeCardProps {
  readonly node: TableNode;
  /** The node one move earlier. If it is given, the card marks what the last move has changed. */
  readonly before: TableNode | undefined;
  /** What waits for the node, for screen readers. */
  readonly waiting: string;
  /** Whether the card has room for more than one line. */
  readonly isWhole: boolean;
  /** Whether it shows only the most telling part of what the node holds. */
  readonly isBrief: boolean;
  readonly isChosen: boolean;
  /** Whether something can be done to the node itself. */
  readonly hasMoves: boolean;
  /** If a tap on the card cuts or repairs a link to it, whether that link works now. */
  readonly link?: 'whole' | 'cut' | undefined;
  readonly onChoose: () => void;
  /** The messages that wait for the node. */
  readonly messages: ComponentChildren;
  /** The buttons of what was chosen. */
  readonly children?: ComponentChildren;
}

/**
 * Shows one node of any protocol: its role, whether it works, and what it holds. Screen readers get the same in
 * sentences, because the short phrases and cells would make little sense when read aloud.
 */
export function NodeCard(props: NodeCardProps) {
  const { node, before, waiting, isWhole, isBrief, isChosen, hasMoves, link, onChoose, messages, children } = props;
  const view = nodeView(node, before);
  const { name, clock, isInCharge, role, troubles, onDisk, inMemory } = view;
  const row = onDisk.row ?? inMemory.row;
  const holds = (hasAny(onDisk) || hasAny(inMemory)) && (
    <span class={styles.holds}>
      {isBrief && row ? (
        <Row row={row} isShort />
      ) : (
        <>
          <Held {...onDisk} />
          {isWhole && hasAny(inMemory) && <i>memory only:</i>}
          <Held {...inMemory} />
        </>
      )}
    </span>
  );
  return (
    <li class={styles.card} data-status={node.status} data-whole={isWhole} data-chosen={isChosen} data-link={link}>
      <p class="hidden-text">
        {nodeSentences(view)} {waiting}
      </p>
      <div class={styles.seen} aria-hidden="true">
        <button type="button" class={styles.top} tabIndex={-1} onClick={onChoose}>
          <b>{name}</b>
          {clock && (
            <span class={styles.clock}>
              <Icon name="clock" />
              <News of={clock}>{clock.text}</News>
            </span>
          )}
          {isInCharge && <Crown />}
          {troubles
            .filter(({ brief }) => isWhole || brief !== undefined)
            .map((trouble) => (
              <span key={trouble.text} class={styles.trouble}>
                <News of={trouble}>{isWhole ? trouble.text : trouble.brief}</News>
              </span>
            ))}
          {role && (
            <span class={styles.role}>
              <News of={role}>{role.text}</News>
            </span>
          )}
          {!isWhole && holds}
          {link ? <Icon name="cut" /> : hasMoves && <Icon name="chevron" />}
        </button>
        {isWhole && (
          <div class={styles.inside}>
            {holds}
            {messages}
          </div>
        )}
        {children}
      </div>
    </li>
  );
}

/** A dot marks what is new, so that the mark does not depend on colour. */
function News({ of: { isNew }, children }: { readonly of: Changeable; readonly children: ComponentChildren }) {
  return isNew ? <span class={styles.new}>{children}</span> : <>{children}</>;
}

const hasAny = ({ facts, row }: Holdings): boolean => facts.length > 0 || row !== null;

function Held({ facts, row }: Holdings) {
  return (
    <>
      {facts.map((fact) => (
        <span key={fact.name}>
          {fact.name}{' '}
          <b>
            <News of={fact}>{fact.value}</News>
          </b>
        </span>
      ))}
      {row && <Row row={row} />}
    </>
  );
}

/** Of a long row, only the end is shown, because that is where something happens. */
const MOST_CELLS = 8;
const MOST_CELLS_IN_A_LINE = 4;

function Row({
  row: { name, cells, goneCount },
  isShort = false,
}: {
  readonly row: RowView;
  readonly isShort?: boolean;
}) {
  const shown = cells.slice(isShort ? -MOST_CELLS_IN_A_LINE : -MOST_CELLS);
  return (
    <span class={styles.row}>
      {!isShort && <span>{name}</span>}
      {cells.length === 0 &&
        (isShort ? <span>{name.endsWith('s') ? `no ${name}` : `${name} empty`}</span> : <b>empty</b>)}
      {shown.length < cells.length && <span>…</span>}
      {shown.map((cell, place) => (
        <span key={place} class={cellStyles.cell} data-mark={cell.mark}>
          <News of={cell}>
            {cell.tag !== undefined && <small>{cell.tag}·</small>}
            {cell.text}
          </News>
        </span>
      ))}
      {goneCount > 0 && (
        <b>
          <News of={{ isNew: true }}>{goneCount} gone</News>
        </b>
      )}
    </span>
  );
}

const Crown = () => (
  <svg class={styles.crown} viewBox="0 0 18 14">
    <path d="M1 3l4 4 4-6 4 6 4-4-1.6 10H2.6z" />
  </svg>
);
