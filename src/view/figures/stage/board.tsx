import { useMemo, useRef } from 'preact/hooks';
import type { BoardMarking } from '#figures/play/marks.ts';
import type { BoardNode, BoardState, Handle } from '#simulator/board.ts';
import { seatsIn, type Seat } from './board-layout.ts';
import { BoardLogs } from './board-logs.tsx';
import { BoardStage } from './board-stage.tsx';
import css from './board.module.css';
import { chipsOf } from '#figures/board/chips.ts';
import { DistanceTable } from './distance-table.tsx';
import { FactTable } from './fact-table.tsx';
import { machineRows, machinesIn } from './machine-rows.ts';
import { menuParts } from './menu-parts.tsx';
import { MoveList } from '#figures/board/move-list.tsx';
import { Forbidden, MoveMenu } from './move-menu.tsx';
import { columnIn, mostCellsIn, NodeRow } from './node-row.tsx';
import { longRow, nodeView } from '#figures/board/node-view.ts';
import type { Scenery } from './scenery.ts';
import { Disk } from './tag-list.tsx';
import { tagsOf } from '#figures/board/tags.ts';
import { Target, useIsPointing } from './target.tsx';
import { letteringOfPage } from './text-size.ts';
import { useChipPlaces } from './use-chip-places.ts';
import { useControls, type Playable } from './use-controls.ts';
import { useFactTable } from './use-fact-table.ts';
import { useStageRoom } from './use-stage-room.ts';

interface BoardProps extends Playable {
  readonly scenery: Scenery;
  /** The state one move earlier. If it is given, the tags mark what has changed. */
  readonly before?: BoardState | undefined;
  /** Where the last move was made. */
  readonly lastMove?: Handle | undefined;
  /** What to point at when a run is over. */
  readonly marks?: BoardMarking | undefined;
}

/**
 * A position on the stage, with the facts of its nodes and a chip for each send. The picture is also the control. The
 * keyboard and screen readers use a list of sentences instead.
 */
export function Board(props: BoardProps) {
  const { state, scenery, before, lastMove, marks } = props;
  const isPointing = useIsPointing();
  const board = useRef<HTMLDivElement>(null);
  const middle = useRef<HTMLDivElement>(null);
  const controls = useControls(props, board);
  const { isPlayed, moves, forbidden, open } = controls;
  const room = useStageRoom(middle);
  const lettering = useMemo(letteringOfPage, [room]);
  const table = useFactTable(props, room.width, lettering);
  const rows = machineRows(state, scenery.table.servers);
  const [above, below] = rows.map(machinesIn) as [readonly number[], readonly number[]];
  const seats = useMemo(
    () => seatsIn(room, state.nodes, [above, below], scenery.wires, table.start),
    [room, scenery, state.nodes.length, table.start],
  );
  const places = useChipPlaces(room, seats, controls, state, lettering);
  const columnAbove = columnIn(room.width / lettering.scale, above.length, false);
  const columnBelow = columnIn(
    (room.width - (table.start ?? 0)) / lettering.scale,
    below.length,
    table.start !== undefined,
  );
  const parts = menuParts(state, controls, places, scenery.showsDisk);
  // The menu of a node opens next to it, and that of a chip on the far side, so that the chip stays in view.
  const isMenuAbove =
    typeof open === 'number' ? above.includes(open) : (places.get(open ?? '')?.[0][1] ?? 0) > room.height / 2;
  const side = isMenuAbove ? 'above' : 'below';
  const menu = parts.length > 0 && (
    <MoveMenu parts={parts} side={state.comparesLogs ? 'belowLogs' : side} controls={controls} />
  );
  const shared = { state, before, seats, marks, controls };
  const insetOf = (row: readonly number[]): string =>
    `${Math.max(0, ...row.map((self) => (seats[self] as Seat).inset))}px`;
  return (
    <div
      class={css.board}
      ref={board}
      style={{ '--above': insetOf(above), '--below': insetOf(below), '--board-width': `${room.width}px` }}
      data-board
      onMouseDown={keepFocus}
    >
      {state.distances && <DistanceTable distances={state.distances} nodes={state.nodes} />}
      {above.length > 0 && <NodeRow {...shared} scenery={scenery} column={columnAbove} row={rows[0]} side="above" />}
      <div
        class={css.middle}
        ref={middle}
        data-stage
        data-room={isPointing ? leastRoom(state, above.length === 0) : roomFor(props)}
      >
        <BoardStage
          {...shared}
          lastMove={lastMove}
          places={places}
          wires={scenery.wires}
          columnOf={(self) => (above.includes(self) ? columnAbove : columnBelow)}
        />
        {!state.comparesLogs && menu}
      </div>
      <FactTable
        columns={scenery.table.servers.map((self, column) => {
          const { name } = state.nodes[self] as BoardNode;
          return { name, isNamed: seats[self]?.label === name, tags: table.held[column] ?? [] };
        })}
        rows={table.rows}
        headingWidth={table.start ?? 0}
        mostCells={mostCellsIn(columnBelow)}
        showsDisk={scenery.showsDisk}
        meaning={marks?.meaning}
      />
      {below.length > 0 && (
        <NodeRow
          {...shared}
          scenery={scenery}
          column={columnBelow}
          row={rows[1]}
          side="below"
          tableStart={table.start}
        />
      )}
      {state.comparesLogs && <BoardLogs nodes={state.nodes} />}
      {state.comparesLogs && isPlayed && <div class={css.belowLogs}>{menu}</div>}
      <Notes state={state} scenery={scenery} />
      <div aria-hidden="true">
        <Forbidden moves={forbidden.filter(({ handle }) => handle.on === 'board')} />
      </div>
      <LongRows state={state} before={before} />
      {isPlayed && <MoveList moves={moves} forbidden={forbidden} onMove={controls.makeMove} />}
    </div>
  );
}

/** What the stage needs room for: a single row of nodes, two rows, or chips between them. */
function roomFor({ state, before, moves, scenery: { wires, fullest } }: BoardProps): 'row' | 'rows' | 'chip' | 'chips' {
  if (state.comparesLogs) return 'row';
  // When a round opens, its whole goal is in view, so a single chip has to get by with less.
  if (moves && !before && chipsOf(state).length === 1) return 'chip';
  const expectsChips = wires.length > 0 && fullest.length > 0;
  return expectsChips || state.messages.length > 0 ? 'chips' : 'rows';
}

/** Targets are higher than tags, so the stage gets only the room that this one position needs. */
function leastRoom({ messages, comparesLogs }: BoardState, isOneRow: boolean): ReturnType<typeof roomFor> {
  if (comparesLogs) return 'row';
  if (messages.length === 0) return 'rows';
  return isOneRow || messages.length === 1 ? 'chip' : 'chips';
}

/** What no single node knows, and what the sign of a disk means. */
function Notes({ state: { nodes, notes = [] }, scenery }: Pick<BoardProps, 'state' | 'scenery'>) {
  const hasDisk =
    scenery.showsDisk &&
    [
      ...scenery.fullest.flatMap(({ tags }) => tags),
      ...scenery.table.rows.flatMap(({ contents }) => contents.flat()),
      ...nodes.flatMap((node) => tagsOf(node, undefined, scenery.hides, [])),
    ].some(({ isOnDisk }) => isOnDisk);
  if (notes.length === 0 && !hasDisk && !scenery.hasNotes) return null;
  return (
    <p class={css.notes} data-notes>
      {notes.map((text) => (
        <Target key={text} words={text}>
          <b>
            {text}
            <span class="hidden-text">. </span>
          </b>
        </Target>
      ))}
      {hasDisk && notes.length < 2 && (
        <span aria-hidden="true">
          <Disk />
          on disk, so it survives a crash
        </span>
      )}
    </p>
  );
}

/** A screen reader hears long logs after all nodes, so that it can get from one node to the next quickly. */
const LongRows = ({ state, before }: Pick<BoardProps, 'state' | 'before'>) => (
  <>
    {state.nodes.map((node, self) => {
      const recited = longRow(nodeView(node, before?.nodes[self]));
      return (
        recited && (
          <p key={self} class="hidden-text">
            {recited}
          </p>
        )
      );
    })}
  </>
);

/** The buttons on the board are hidden from screen readers, so they must not take the focus either. */
function keepFocus(event: Event): void {
  if ((event.target as Element).closest('[aria-hidden=true]')) event.preventDefault();
}
