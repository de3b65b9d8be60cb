import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { ForbiddenMove, Handle, TableMessage, TableNode, TableState } from '#simulator/table.ts';
import { choicesOn, deliveryOf, forbiddenOn, isOn, linksAt, machineButtons, splitsAt, type Thing } from './choices.ts';
import { DistanceTable } from './distance-table.tsx';
import { machineRows, machinesIn, type MachineRow } from './machine-rows.ts';
import { MessageToken } from './message-token.tsx';
import { MoveList } from './move-list.tsx';
import { Forbidden, MoveMenu, type MenuPart } from './move-menu.tsx';
import { isStuck, Network } from './network.tsx';
import { NodeCard, WholeRow } from './node-card.tsx';
import type { TableMove } from './table-move.ts';
import css from './table.module.css';
import { tokensOf } from './tokens.ts';
import { useFrame } from './use-frame.ts';
import { useTokens } from './use-tokens.ts';

interface TableProps {
  readonly state: TableState;
  /** The state one move earlier. If it is given, the machines mark what has changed, and a message is seen to arrive. */
  readonly before?: TableState | undefined;
  /** Where the last move was made. Without it, a message that is gone counts as delivered. */
  readonly lastMove?: Handle | undefined;
  readonly moves: readonly TableMove[];
  readonly forbidden?: readonly ForbiddenMove[] | undefined;
  /** Absent while the table can only be looked at. */
  readonly onMove?: (index: number) => void;
  /** The index of a move to point at. Its button stands out, and if that is in a menu, the menu opens. */
  readonly shown?: number | undefined;
  /** The order of the machines. If absent, they keep their own. */
  readonly order?: readonly number[];
}

/** The least width of a machine, in pixels at the usual size of text. With less, each machine gets a row of its own. */
const NARROWEST_MACHINE = 70;

/**
 * The picture that is also the control. Machines stand in two rows, each message sits on a wire between them, and a tap
 * delivers it. The keyboard and screen readers use a list of sentences instead.
 */
export function Table(props: TableProps) {
  const { state, before, lastMove, moves, forbidden = [], onMove, shown } = props;
  const { nodes, messages } = state;
  const order = props.order ?? nodes.map((_, self) => self);
  const table = useRef<HTMLDivElement>(null);
  const [chosen, setChosen] = useState<Thing | null>(null);
  /** Whether the next tap on a machine cuts or repairs the link between it and the chosen one. */
  const [isLinking, setLinking] = useState(false);
  const frame = useFrame(table, nodes.length);
  const { tokens, height } = useTokens(state, moves, frame);
  const rows = machineRows(nodes, order);
  const columns = Math.max(...rows.map((row) => machinesIn(row).length));
  const isInRows = state.isInRows === true || frame.width / columns < NARROWEST_MACHINE * frame.scale;
  useLayoutEffect(() => {
    if (shown === undefined) return;
    const [handle] = moves.find(({ index }) => index === shown)?.handles ?? [];
    const hasButton = table.current?.querySelector(`:not([data-menu] *)[data-makes="${shown}"]`);
    choose(hasButton ? null : handle?.on === 'message' ? handle.key : handle?.on === 'node' ? handle.node : null);
  }, [shown]);

  // A message that has arrived is gone, and so is its menu. The same holds for a machine with nothing left to do.
  const hasMenu = (thing: Thing): boolean =>
    typeof thing === 'string'
      ? messages.some(({ key }) => key === thing)
      : choicesOn(moves, thing).length + forbiddenOn(forbidden, thing).length > 0;
  const open = chosen !== null && hasMenu(chosen) ? chosen : null;
  const links = linksAt(moves, typeof open === 'number' ? open : -1);
  function choose(next: Thing | null): void {
    setLinking(false);
    setChosen(next);
  }
  const toggle = (next: Thing) => choose(next === open ? null : next);
  const act = (index: number) => {
    // Without wires, the menu covers nothing, so it can stay open for the machine's next move.
    const isOwn = open !== null && moves.find((move) => move.index === index)?.handles.some((at) => isOn(at, open));
    choose((isInRows || state.distances) && isOwn && typeof open === 'number' ? open : null);
    onMove?.(index);
  };
  const controls = {
    isPlayed: onMove !== undefined,
    moves,
    shown,
    chosen: typeof open === 'string' ? open : undefined,
    onMove: act,
    onChoose: toggle,
  };

  const choicesAt = (self: number) => [...choicesOn(moves, self), ...splitsAt(moves, self, order, nodes)];
  const machinePart = (self: number): MenuPart => ({
    title: nodes[self]?.name ?? '',
    choices: choicesAt(self),
    forbidden: forbiddenOn(forbidden, self),
    facts: !isInRows && <WholeRow node={nodes[self] as TableNode} columns={columns} />,
    extra: links.size > 0 && (
      <button type="button" class={css.do} tabIndex={-1} onClick={() => setLinking(true)}>
        Cut one link
      </button>
    ),
  });
  const messagePart = (message: TableMessage): MenuPart => ({
    title: messageWords(message, state, onMove !== undefined && !deliveryOf(moves, message.key)),
    choices: choicesOn(moves, message.key),
    forbidden: forbiddenOn(forbidden, message.key),
  });
  const shownTokens = isInRows ? tokensOf(state, 'none') : tokens;
  const stack = shownTokens.find((token) => token.messages.some(({ key }) => key === open));
  const isAbove = typeof open === 'number' ? frame.edges[open]?.isAbove : isLow(tokens, open, frame.height);
  const menu = open !== null && !isLinking && (
    <MoveMenu
      parts={typeof open === 'number' ? [machinePart(open)] : (stack?.messages.map(messagePart) ?? [])}
      side={isAbove ? 'above' : 'below'}
      shown={shown}
      onMove={act}
      onClose={() => choose(null)}
    />
  );

  const card = (self: number, inRow: number) => {
    const node = nodes[self] as TableNode;
    const refused = forbiddenOn(forbidden, self).length;
    const room = isInRows ? 0 : inRow === 1 && columns < 3 ? 3 : inRow <= 2 && nodes.length < 5 ? 2 : 1;
    const link = isLinking ? links.get(self) : undefined;
    const waiting = shownTokens.filter(({ to }) => to === self);
    return (
      <NodeCard
        key={self}
        self={self}
        node={node}
        before={before?.nodes[self]}
        waiting={waitingWords(messages.filter(({ to }) => to === self))}
        columns={isInRows ? 1 : inRow}
        buttons={machineButtons(node.name, choicesAt(self), room, refused > 0 || linksAt(moves, self).size > 0)}
        hasForbidden={refused > 0}
        shown={shown}
        isChosen={open === self}
        link={link && (link.isCut ? 'cut' : 'whole')}
        onMove={act}
        onChoose={() => (link ? act(link.index) : toggle(self))}
      >
        {isInRows && waiting.length > 0 && (
          <div class={css.waiting} aria-hidden="true">
            {waiting.map((token) => (
              <MessageToken key={token.key} {...controls} token={token} isStuck={isStuck(token, state, controls)} />
            ))}
          </div>
        )}
        {isInRows && (open === self || stack?.to === self) && menu}
      </NodeCard>
    );
  };
  const machines = (row: MachineRow) => (
    <div class={css.machines} data-count={machinesIn(row).length} data-columns={columns}>
      {row.map(({ zone, nodes: members }) => (
        <div key={zone} class={css.group} data-zone={zone} style={{ flexGrow: members.length }}>
          {zone !== undefined && <p>{zone}</p>}
          <ul>{members.map((self) => card(self, machinesIn(row).length))}</ul>
        </div>
      ))}
    </div>
  );

  const distances = state.distances && <DistanceTable distances={state.distances} nodes={nodes} />;
  // Before play, a map has nothing on its sites, and without their cards there is room for the question beside it.
  if (distances && !onMove) return distances;
  return (
    <div class={css.table} ref={table} data-board data-rows={isInRows} onMouseDown={keepFocus}>
      {distances}
      {machines(isInRows ? [{ zone: undefined, nodes: order }] : rows[0])}
      <div class={css.network} data-network aria-hidden="true" style={{ minHeight: isInRows ? 0 : `${height}px` }}>
        {open !== null && !isInRows && <div class={css.outside} onClick={() => choose(null)} />}
        {!isInRows && <Network {...controls} {...{ state, before, lastMove, frame, tokens }} />}
        {isLinking && <p class={css.prompt}>Now tap the other end of the link.</p>}
        {!isInRows && menu}
      </div>
      {!isInRows && machines(rows[1])}
      <div aria-hidden="true">
        {forbidden.map((move, place) => move.handle.on === 'table' && <Forbidden key={place} move={move} />)}
      </div>
      {onMove && <MoveList moves={moves} forbidden={forbidden} onMove={act} />}
    </div>
  );
}

/** The menu of a message opens on the far side of the network, so that the message stays in view. */
const isLow = (tokens: ReturnType<typeof useTokens>['tokens'], key: string | null, height: number): boolean =>
  tokens.some(({ messages, y }) => y > height / 2 && messages.some((message) => message.key === key));

function messageWords(
  { noun, from, to, isLost }: TableMessage,
  { nodes, cuts = [] }: TableState,
  isHeld: boolean,
): string {
  const { name, status } = nodes[to] as TableNode;
  if (isLost) return `${noun} never reached ${name}.`;
  if (status !== 'up') return `${noun} cannot arrive while ${name} is ${status}.`;
  const isCut = cuts.some((cut) => cut.includes(from) && cut.includes(to));
  if (isCut) return `${noun} cannot reach ${name} while the link is cut.`;
  return isHeld
    ? `The rules of this round keep ${noun} from reaching ${name} now.`
    : `${noun} is on its way to ${name}.`;
}

function waitingWords(messages: readonly TableMessage[]): string {
  const listed = (start: string, some: readonly TableMessage[]): string =>
    some.length === 0 ? '' : `${start}: ${some.map(({ noun }) => noun).join('; ')}.`;
  const lost = messages.filter(({ isLost }) => isLost);
  const coming = messages.filter(({ isLost }) => !isLost);
  return `${listed('On the way to it', coming)} ${listed('Lost on the way', lost)}`.trim();
}

/** The buttons on the table are hidden from screen readers, so they must not take the focus either. */
function keepFocus(event: Event): void {
  if ((event.target as Element).closest('[aria-hidden=true]')) event.preventDefault();
}
