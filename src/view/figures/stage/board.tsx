import type { ComponentChildren, VNode } from 'preact';
import { useMemo, useRef } from 'preact/hooks';
import type { BoardMarking } from '#view/figures/play/marks.ts';
import type { BoardNode, BoardState, MoveHandle } from '#simulation/simulator/board.ts';
import { layOutSeats, type NodeSeat } from './board-layout.ts';
import { BoardLogs } from './board-logs.tsx';
import { BoardStage } from './board-stage.tsx';
import styles from './board.module.css';
import { buildMessageChips } from '#view/figures/board/chips.ts';
import { FactTable } from './fact-table.tsx';
import { splitMachineRows } from './machine-rows.ts';
import { buildMenuSections } from './menu-sections.tsx';
import { MoveList } from '#view/figures/board/move-list.tsx';
import { MoveMenu } from './move-menu.tsx';
import { computeMaxCells, NodeRow } from './node-row.tsx';
import { describeLongRow, buildNodeView } from '#view/figures/board/node-view.ts';
import type { Scenery } from './scenery.ts';
import { SiteMap } from './site-map.tsx';
import { StageActions } from './stage-actions.tsx';
import { getNodeTickCounts, TickBars } from './tick-bars.tsx';
import { DiskIcon } from './tag-list.tsx';
import { buildNodeTags } from '#view/figures/board/node-tags.ts';
import { BoardTarget, useIsPointing } from './target.tsx';
import { readPageFont } from './measure-text.ts';
import { useChipLayout } from './use-chip-layout.ts';
import { useBoardControls, type BoardControls, type PlayableBoardProps } from './use-board-controls.ts';
import { useFactTable } from './use-fact-table.ts';
import { useStageSize } from './use-stage-size.ts';

interface BoardProps extends PlayableBoardProps {
  readonly scenery: Scenery;
  /** The state one move earlier. If it is given, the tags mark what has changed. */
  readonly before?: BoardState | undefined;
  /** Where the last move was made. */
  readonly lastMove?: MoveHandle | undefined;
  /** What to point at when a run is over. */
  readonly marks?: BoardMarking | undefined;
  /** Goes below the buttons of a board that is played. */
  readonly caption?: ComponentChildren;
  /** Whether the buttons wait while a mistake is explained. */
  readonly isFrozen?: boolean;
}

/**
 * A position on the stage, with the facts of its nodes and a chip for each send. The picture is also the control. The
 * keyboard and screen readers use a list of sentences instead.
 */
export function Board(props: BoardProps): VNode {
  const { state, scenery, before, marks, caption, isFrozen = false } = props;
  const controls = useBoardControls(props);
  const { isInteractive, moves, forbidden } = controls;
  const { comparesLogs, distances } = state;
  const actor = comparesLogs && isInteractive ? actorOf(controls, props.lastMove) : undefined;
  return (
    <div class={styles.board} data-board data-over={!isInteractive} data-frozen={isFrozen} onMouseDown={keepFocus}>
      {comparesLogs || distances ? (
        <div class={styles.panel}>
          {distances ? (
            <SiteMap {...{ state, before, marks, distances, controls, isFrozen }} />
          ) : (
            <BoardLogs {...{ state, before, marks, actor }} onSelect={controls.toggle} />
          )}
          <Notes state={state} scenery={scenery} />
        </div>
      ) : (
        <Panel {...props} controls={controls} />
      )}
      {isInteractive && <StageActions {...{ state, controls, caption, isFrozen, actor }} grid={scenery.grid} />}
      <LongRows state={state} before={before} />
      {isInteractive && <MoveList moves={moves} forbidden={forbidden} onMove={controls.makeMove} />}
    </div>
  );
}

/** The server that the player has selected, or else the one that a hint points at, or else the one that moved last. */
function actorOf({ open, moves, shown }: BoardControls, lastMove: MoveHandle | undefined): number {
  if (typeof open === 'number') return open;
  const handle = moves.find(({ index }) => index === shown)?.handles[0] ?? lastMove;
  return handle?.on === 'node' ? handle.node : 0;
}

function Panel(props: BoardProps & { readonly controls: BoardControls }): VNode {
  const { state, scenery, before, lastMove, marks, controls, isFrozen } = props;
  const isPointing = useIsPointing();
  const middle = useRef<HTMLDivElement>(null);
  const { open } = controls;
  const room = useStageSize(middle);
  const lettering = useMemo(readPageFont, [room]);
  const table = useFactTable(props, room.width, lettering);
  const [above, below] = splitMachineRows(state, scenery.table.servers);
  const seats = useMemo(
    () => layOutSeats(room, state.nodes, [above, below], scenery.wires, table.start),
    [room, scenery, state.nodes.length, table.start],
  );
  const places = useChipLayout(room, seats, controls, state, lettering);
  const cellsAbove = computeMaxCells(room.width / lettering.scale, above.length, false);
  const cellsBelow = computeMaxCells(
    (room.width - (table.start ?? 0)) / lettering.scale,
    below.length,
    table.start !== undefined,
  );
  const parts = buildMenuSections(state, controls, places, scenery.showsDisk);
  // The menu of a node opens next to it, and that of a chip on the far side, so that the chip stays in view.
  const isMenuAbove =
    typeof open === 'number' ? above.includes(open) : (places.get(open ?? '')?.[0][1] ?? 0) > room.height / 2;
  const side = isMenuAbove ? 'above' : 'below';
  const shared = { state, before, seats, marks };
  const ticks = above.length === 0 ? getNodeTickCounts(state) : undefined;
  const needs = isPointing ? leastRoom(state, above.length === 0) : roomFor(props, above.length === 0);
  const isQuiet = needs === 'chips' && above.length === 0 && state.messages.length === 0;
  const insetOf = (row: readonly number[]): string =>
    `${Math.max(0, ...row.map((self) => (seats[self] as NodeSeat).inset))}px`;
  return (
    <div class={styles.panel} style={{ '--above': insetOf(above), '--below': insetOf(below) }}>
      {above.length > 0 && <NodeRow {...shared} scenery={scenery} maxCells={cellsAbove} row={above} side="above" />}
      <div class={styles.middle} ref={middle} data-stage data-room={ticks ? 'chips' : needs}>
        {ticks && <TickBars ticks={ticks} seats={seats} />}
        {isQuiet && <p class={styles.quiet}>No messages in flight</p>}
        <BoardStage {...shared} lastMove={lastMove} places={places} wires={scenery.wires} controls={controls} />
        {parts.length > 0 && !isFrozen && <MoveMenu parts={parts} side={side} controls={controls} />}
      </div>
      <FactTable
        columns={scenery.table.servers.map((self, column) => {
          const { name } = state.nodes[self] as BoardNode;
          return { name, isNamed: seats[self]?.label === name, tags: table.held[column] ?? [] };
        })}
        rows={table.rows}
        headingWidth={table.start ?? 0}
        maxCells={cellsBelow}
        showsDisk={scenery.showsDisk}
        meaning={marks?.meaning}
      />
      {below.length > 0 && (
        <NodeRow
          {...shared}
          scenery={scenery}
          maxCells={cellsBelow}
          row={below}
          side="below"
          tableStart={table.start}
        />
      )}
      <Notes state={state} scenery={scenery} />
    </div>
  );
}

/** What the stage needs room for: a single row of nodes, two rows, or chips between them. */
function roomFor(
  { state, before, moves, scenery: { wires, largestTags } }: BoardProps,
  isOneRow: boolean,
): 'row' | 'rows' | 'chip' | 'chips' {
  // When a round opens, its whole goal is in view, so a single chip has to get by with less.
  if (moves && !before && buildMessageChips(state).length === 1) return 'chip';
  const expectsChips = wires.length > 0 && largestTags.length > 0;
  if (expectsChips || state.messages.length > 0) return 'chips';
  return isOneRow && !state.trails?.length ? 'row' : 'rows';
}

/** Targets are higher than tags, so the stage gets only the room that this one position needs. */
function leastRoom({ messages }: BoardState, isOneRow: boolean): ReturnType<typeof roomFor> {
  if (messages.length === 0) return 'rows';
  return isOneRow || messages.length === 1 ? 'chip' : 'chips';
}

/** The numbers on a log's boxes are terms, so an index would point at the wrong box. Courses quote the note itself. */
const withoutLogIndex = (note: string): string =>
  note.replace(/^committed entry \d+, of (term \d+),/, 'last committed entry ($1)');

/** What no single node knows, and what the sign of a disk means. */
function Notes({ state: { nodes, notes = [] }, scenery }: Pick<BoardProps, 'state' | 'scenery'>) {
  const hasDisk =
    scenery.showsDisk &&
    [
      ...scenery.largestTags.flat(),
      ...scenery.table.rows.flatMap(({ contents }) => contents.flat()),
      ...nodes.flatMap((node) => buildNodeTags(node, undefined, scenery.hides, [])),
    ].some(({ isOnDisk }) => isOnDisk);
  if (notes.length === 0 && !hasDisk && !scenery.hasNotes) return null;
  return (
    <p class={styles.notes} data-notes>
      {notes.map((text) => (
        <BoardTarget key={text} words={text}>
          <b>
            {withoutLogIndex(text)}
            <span class="hidden-text">. </span>
          </b>
        </BoardTarget>
      ))}
      {hasDisk && notes.length < 2 && (
        <span aria-hidden="true">
          <DiskIcon />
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
      const recited = describeLongRow(buildNodeView(node, before?.nodes[self]));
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
