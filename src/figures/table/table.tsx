import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Icon } from '#ui/styles/icon.tsx';
import type { TableMessage, TableNode, TableState } from '#simulator/table.ts';
import { DistanceTable } from './distance-table.tsx';
import { MoveList } from './move-list.tsx';
import { NodeCard } from './node-card.tsx';
import type { TableMove } from './table-move.ts';
import css from './table.module.css';

interface TableProps {
  readonly state: TableState;
  /** The state one move earlier. If it is given, the cards mark what the last move has changed. */
  readonly before?: TableState | undefined;
  readonly moves: readonly TableMove[];
  /** Absent while the table can only be looked at. */
  readonly onMove?: (index: number) => void;
  /** The index of a move to point at. The thing on which it is made opens, and its button stands out. */
  readonly shown?: number | undefined;
  /** The nodes from top to bottom. If absent, they keep their own order. */
  readonly order?: readonly number[];
}

/** With more nodes than this, a phone has no room for everything that each of them holds. */
const FEW_NODES = 5;

/** What was tapped: a message by its key, or a node by its number. */
type Chosen = string | number | null;

/**
 * The picture that is also the control. Each node is a card with what it holds now, each message waits at its receiver,
 * and a tap on either shows what can be done with it. The keyboard and screen readers use a list of sentences instead.
 */
export function Table(props: TableProps) {
  const { state, before, moves, onMove, shown, order = state.nodes.map((_, self) => self) } = props;
  const [chosen, setChosen] = useState<Chosen>(null);
  /** Whether the next tap on a node cuts or repairs the link between it and the chosen one. */
  const [isLinking, setLinking] = useState(false);
  useLayoutEffect(() => {
    const [handle] = moves.find(({ index }) => index === shown)?.handles ?? [];
    if (handle?.on === 'message') setChosen(handle.key);
    if (handle?.on === 'node') setChosen(handle.node);
  }, [shown]);
  const card = useRef<HTMLUListElement>(null);
  const buttons = buttonsFor(moves, chosen);
  // A message that has arrived is gone, and so is a choice of it. A node stays chosen as long as it has something to do.
  const isStillThere =
    typeof chosen === 'string' ? state.messages.some(({ key }) => key === chosen) : buttons.length > 0;
  const open = isStillThere ? chosen : null;
  useLayoutEffect(() => {
    card.current?.querySelector(`.${css.doing}`)?.scrollIntoView({ block: 'nearest' });
  }, [open]);
  const choose = (next: Chosen) => {
    setLinking(false);
    setChosen(next === open ? null : next);
  };
  const act = (index: number) => {
    setLinking(false);
    if (typeof open === 'string') setChosen(null);
    onMove?.(index);
  };
  const links = typeof open === 'number' ? linksAt(moves, open) : noLinks;
  const distances = state.distances && <DistanceTable distances={state.distances} nodes={state.nodes} />;
  // Before play, a map has nothing on its sites, and without their cards there is room for the question beside it.
  if (distances && !onMove) return distances;
  return (
    <div class={css.table}>
      {distances}
      <ul class={css.nodes} ref={card} onMouseDown={keepFocus}>
        {order.map((self) => {
          const node = state.nodes[self] as TableNode;
          const waiting = state.messages.filter(({ to }) => to === self);
          const message = waiting.find(({ key }) => key === open);
          const hasMoves = buttonsFor(moves, self).length > 0;
          const link = isLinking ? links.get(self) : undefined;
          return (
            <NodeCard
              key={self}
              node={node}
              before={before?.nodes[self]}
              waiting={waitingWords(waiting)}
              isWhole={waiting.length > 0 || open === self}
              isBrief={open !== self && (waiting.length === 0 || order.length > FEW_NODES)}
              isChosen={open === self || message !== undefined}
              hasMoves={hasMoves}
              link={link && (link.isCut ? 'cut' : 'whole')}
              onChoose={() => (link ? act(link.index) : choose(self))}
              messages={withDetails(waiting).map(({ key, from, brief, detail }) => (
                <button
                  key={key}
                  type="button"
                  class={css.message}
                  tabIndex={-1}
                  data-chosen={key === open}
                  data-stuck={buttonsFor(moves, key).length === 0}
                  onClick={() => choose(key)}
                >
                  <span>{state.nodes[from]?.name} →</span> {brief}
                  {detail !== '' && <span> {detail}</span>}
                </button>
              ))}
            >
              {message && <p class={css.noun}>{nounWords(message, node.name, buttons.length === 0)}</p>}
              {(message || open === self) && buttons.length > 0 && (
                <Doing buttons={buttons} shown={shown} onMove={act}>
                  {open === self && links.size > 0 && (
                    <button
                      type="button"
                      class={css.do}
                      tabIndex={-1}
                      data-on={isLinking}
                      onClick={() => setLinking(!isLinking)}
                    >
                      {isLinking ? 'Now tap its other end' : 'Cut one link'}
                    </button>
                  )}
                </Doing>
              )}
              <Gap below={self} moves={moves} onMove={act} />
            </NodeCard>
          );
        })}
      </ul>
      {onMove && <MoveList moves={moves} onMove={onMove} />}
    </div>
  );
}

interface MoveButton {
  readonly index: number;
  readonly verb: string;
}

/** What can be done with the thing that was chosen. */
const buttonsFor = (moves: readonly TableMove[], chosen: Chosen): readonly MoveButton[] =>
  moves.flatMap(({ index, handles }) =>
    handles.flatMap((handle) => {
      if (handle.on === 'message') return handle.key === chosen ? [{ index, verb: handle.verb }] : [];
      return handle.on === 'node' && handle.node === chosen ? [{ index, verb: handle.verb }] : [];
    }),
  );

interface LinkMove {
  readonly index: number;
  readonly isCut: boolean;
}
const noLinks: ReadonlyMap<number, LinkMove> = new Map();

/** For each node at the other end of a link of `self`, the move that cuts or repairs this link. */
const linksAt = (moves: readonly TableMove[], self: number): ReadonlyMap<number, LinkMove> =>
  new Map(
    moves.flatMap(({ index, handles }) =>
      handles.flatMap((handle): [number, LinkMove][] => {
        if (handle.on !== 'link' || !handle.between.includes(self)) return [];
        const [one, other] = handle.between;
        return [[one === self ? other : one, { index, isCut: handle.isCut }]];
      }),
    ),
  );

interface DoingProps extends Pick<TableProps, 'shown'> {
  readonly buttons: readonly MoveButton[];
  readonly onMove: (index: number) => void;
  readonly children?: ComponentChildren;
}

function Doing({ buttons, shown, onMove, children }: DoingProps) {
  return (
    <div class={css.doing}>
      {buttons.map(({ index, verb }, place) => (
        <button
          key={place}
          type="button"
          class={css.do}
          tabIndex={-1}
          data-shown={index === shown}
          onClick={() => onMove(index)}
        >
          {verb}
        </button>
      ))}
      {children}
    </div>
  );
}

/** The handle between two cards, where the network can be cut and repaired. */
function Gap({
  below,
  moves,
  onMove,
}: Pick<TableProps, 'moves'> & { readonly below: number; readonly onMove: (index: number) => void }) {
  for (const { index, handles } of moves)
    for (const handle of handles)
      if (handle.on === 'gap' && handle.below === below)
        return (
          <button type="button" class={css.gap} tabIndex={-1} data-cut={handle.isCut} onClick={() => onMove(index)}>
            <Icon name="cut" />
          </button>
        );
  return null;
}

/**
 * Messages that wait together and would look the same also show what tells them apart, such as "try 2" or "term 1". We find
 * it where their full names differ, with the word before it.
 */
function withDetails(waiting: readonly TableMessage[]) {
  return waiting.map((message) => {
    const words = message.noun.split(' ');
    const alike = waiting.find(
      ({ from, brief, noun }) => from === message.from && brief === message.brief && noun !== message.noun,
    );
    const others = alike?.noun.split(' ') ?? words;
    const place = words.findIndex((word, index) => word !== others[index]);
    return { ...message, detail: place < 1 ? '' : `${words[place - 1]} ${words[place]}`.replaceAll(/[()]/g, '') };
  });
}

const nounWords = ({ noun }: TableMessage, receiver: string, isStuck: boolean): string =>
  isStuck ? `${noun} cannot reach ${receiver} now.` : `${noun} waits for ${receiver}.`;

const waitingWords = (waiting: readonly TableMessage[]): string =>
  waiting.length === 0 ? '' : `On the way to it: ${waiting.map(({ noun }) => noun).join('; ')}.`;

/** The buttons on the cards are hidden from screen readers, so they must not take the focus either. */
const keepFocus = (event: Event): void => event.preventDefault();
