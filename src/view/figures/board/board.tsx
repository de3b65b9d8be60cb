import type { ComponentChildren, VNode } from 'preact';
import { useMemo, useRef } from 'preact/hooks';
import type { BoardMarking } from '#view/figures/board-model/marks.ts';
import type { BoardNode, BoardState, MoveHandle } from '#simulation/simulator/board.ts';
import { layOutSeats, type NodeSeat } from './board-layout.ts';
import { BoardLogs } from './board-logs.tsx';
import { BoardStage } from './board-stage.tsx';
import styles from './board.module.css';
import { buildMessageChips } from '#view/figures/board-model/chips.ts';
import { FactTable } from './fact-table.tsx';
import { splitMachineRows } from './machine-rows.ts';
import { buildMenuSections } from './menu-sections.tsx';
import { MoveList } from '#view/figures/board-model/move-list.tsx';
import { MoveMenu } from './move-menu.tsx';
import { computeMaxCells, NodeRow } from './node-row.tsx';
import { describeLongRow, buildNodeView } from '#view/figures/board-model/node-view.ts';
import type { FixedLayout } from './fixed-layout.ts';
import { SiteMap } from './site-map.tsx';
import { StageActions } from './stage-actions.tsx';
import { getNodeTickCounts, TickBars } from './tick-bars.tsx';
import { DiskIcon } from './tag-list.tsx';
import { buildNodeTags } from '#view/figures/board-model/node-tags.ts';
import { BoardTarget, useIsPointing } from './target.tsx';
import { readPageFont } from './measure-text.ts';
import { useChipLayout } from './use-chip-layout.ts';
import { useBoardControls, type BoardControls, type PlayableBoardProps } from './use-board-controls.ts';
import { useFactTable } from './use-fact-table.ts';
import { useStageSize } from './use-stage-size.ts';

interface BoardProps extends PlayableBoardProps {
  readonly fixedLayout: FixedLayout;
  /** The state one move earlier. If it's provided, the tags highlight what has changed. */
  readonly before?: BoardState | undefined;
  /** Where the last move was made. */
  readonly lastMove?: MoveHandle | undefined;
  /** What to highlight when a run is over. */
  readonly marks?: BoardMarking | undefined;
  /** Shown below the buttons of an interactive board. */
  readonly caption?: ComponentChildren;
  /** Whether the buttons are temporarily inactive while a mistake is explained. */
  readonly isFrozen?: boolean;
}

/**
 * Shows a game's position. Most games use the stage: the nodes, their facts, and a chip (a tappable label) for each
 * message or broadcast. A game about distances gets a site map instead, and a game about logs gets a list of logs.
 *
 * The player makes moves by tapping the diagram or the buttons below it. Keyboard and screen reader users get a list of
 * sentences instead.
 */
export function Board(props: BoardProps): VNode {
  const { state, fixedLayout, before, marks, caption, isFrozen = false } = props;
  const controls = useBoardControls(props);
  const { isInteractive, moves, forbidden } = controls;
  const { comparesLogs, distances } = state;
  const activeServer = comparesLogs && isInteractive ? getActiveServer(controls, props.lastMove) : undefined;
  return (
    <div
      class={styles.board}
      data-board
      data-over={!isInteractive}
      data-frozen={isFrozen}
      onMouseDown={preventHiddenButtonFocus}
    >
      {comparesLogs || distances ? (
        <div class={styles.panel}>
          {distances ? (
            <SiteMap {...{ state, before, marks, distances, controls, isFrozen }} />
          ) : (
            <BoardLogs {...{ state, before, marks, actor: activeServer }} onSelect={controls.toggleMenu} />
          )}
          <BoardNotes state={state} fixedLayout={fixedLayout} />
        </div>
      ) : (
        <StagePanel {...props} controls={controls} />
      )}
      {isInteractive && (
        <StageActions {...{ state, controls, caption, isFrozen, actor: activeServer }} grid={fixedLayout.grid} />
      )}
      <LongRowDescriptions state={state} before={before} />
      {isInteractive && <MoveList moves={moves} forbidden={forbidden} onMove={controls.makeMove} />}
    </div>
  );
}

/**
 * Returns the index of the server whose moves a log board offers: the one that the player selected, or else the one
 * that a hint points to, or else the one that moved last. Defaults to the first server.
 */
function getActiveServer({ openMenuKey, hintedMove }: BoardControls, lastMove: MoveHandle | undefined): number {
  if (typeof openMenuKey === 'number') return openMenuKey;
  const handle = hintedMove?.handles[0] ?? lastMove;
  return handle?.on === 'node' ? handle.node : 0;
}

/**
 * Shows, from top to bottom: the upper nodes' tags, the stage, the fact table, the lower nodes' tags, and the notes.
 */
function StagePanel(props: BoardProps & { readonly controls: BoardControls }): VNode {
  const { state, fixedLayout, before, lastMove, marks, controls, isFrozen } = props;
  const isPointing = useIsPointing();
  const stageRef = useRef<HTMLDivElement>(null);
  const { openMenuKey } = controls;
  const stageSize = useStageSize(stageRef);
  const pageFont = useMemo(readPageFont, [stageSize]);
  const table = useFactTable(props, stageSize.width, pageFont);
  const [upperRow, lowerRow] = splitMachineRows(state, fixedLayout.table.servers);
  const seats = useMemo(
    () => layOutSeats(stageSize, state.nodes, [upperRow, lowerRow], fixedLayout.wires, table.headingWidth),
    [stageSize, fixedLayout, state.nodes.length, table.headingWidth],
  );
  const chipBoxes = useChipLayout(stageSize, seats, controls, state, pageFont);
  const maxCellsAbove = computeMaxCells(stageSize.width / pageFont.scale, upperRow.length, false);
  const maxCellsBelow = computeMaxCells(
    (stageSize.width - (table.headingWidth ?? 0)) / pageFont.scale,
    lowerRow.length,
    table.headingWidth !== undefined,
  );
  const menuSections = buildMenuSections(state, controls, chipBoxes, fixedLayout.showsDisk);
  // A node's menu opens next to the node. A chip's menu opens on the far side, so that the chip stays visible.
  const isMenuAbove =
    typeof openMenuKey === 'number'
      ? upperRow.includes(openMenuKey)
      : (chipBoxes.get(openMenuKey ?? '')?.[0][1] ?? 0) > stageSize.height / 2;
  const menuSide = isMenuAbove ? 'above' : 'below';
  const sharedProps = { state, before, seats, marks };
  // If the nodes are all in one row and their only facts are timeouts, the stage shows the timeouts as bars.
  const tickCounts = upperRow.length === 0 ? getNodeTickCounts(state) : undefined;
  const spaceNeeded = isPointing
    ? getMinimalSpace(state, upperRow.length === 0)
    : getReservedSpace(props, upperRow.length === 0);
  const showsEmptyNotice = spaceNeeded === 'chips' && upperRow.length === 0 && state.messages.length === 0;
  const getRowInset = (row: readonly number[]): string =>
    `${Math.max(0, ...row.map((nodeIndex) => (seats[nodeIndex] as NodeSeat).inset))}px`;
  return (
    <div class={styles.panel} style={{ '--above': getRowInset(upperRow), '--below': getRowInset(lowerRow) }}>
      {upperRow.length > 0 && (
        <NodeRow {...sharedProps} fixedLayout={fixedLayout} maxCells={maxCellsAbove} row={upperRow} side="above" />
      )}
      <div class={styles.middle} ref={stageRef} data-stage data-room={tickCounts ? 'chips' : spaceNeeded}>
        {tickCounts && <TickBars ticks={tickCounts} seats={seats} />}
        {showsEmptyNotice && <p class={styles.quiet}>No messages in flight</p>}
        <BoardStage
          {...sharedProps}
          lastMove={lastMove}
          chipBoxes={chipBoxes}
          wires={fixedLayout.wires}
          controls={controls}
        />
        {menuSections.length > 0 && !isFrozen && (
          <MoveMenu sections={menuSections} side={menuSide} controls={controls} />
        )}
      </div>
      <FactTable
        columns={fixedLayout.table.servers.map((nodeIndex, column) => {
          const { name } = state.nodes[nodeIndex] as BoardNode;
          return { name, nodeShowsFullName: seats[nodeIndex]?.label === name, tags: table.tagsByServer[column] ?? [] };
        })}
        rows={table.rows}
        headingWidth={table.headingWidth ?? 0}
        maxCells={maxCellsBelow}
        showsDisk={fixedLayout.showsDisk}
        meaning={marks?.meaning}
      />
      {lowerRow.length > 0 && (
        <NodeRow
          {...sharedProps}
          fixedLayout={fixedLayout}
          maxCells={maxCellsBelow}
          row={lowerRow}
          side="below"
          tableStart={table.headingWidth}
        />
      )}
      <BoardNotes state={state} fixedLayout={fixedLayout} />
    </div>
  );
}

/**
 * Returns what the stage needs space for, which the stylesheet turns into a height: one row of nodes, two rows, or one
 * or several chips as well.
 */
function getReservedSpace(
  { state, before, moves, fixedLayout: { wires, largestTags } }: BoardProps,
  isOneRow: boolean,
): 'row' | 'rows' | 'chip' | 'chips' {
  // The whole goal has to be visible when a round opens, so a single chip gets less space.
  if (moves && !before && buildMessageChips(state).length === 1) return 'chip';
  // `largestTags` is empty if the board won't change any more (see `withoutReservedSpace`).
  const expectsChips = wires.length > 0 && largestTags.length > 0;
  if (expectsChips || state.messages.length > 0) return 'chips';
  return isOneRow && !state.trails?.length ? 'row' : 'rows';
}

/**
 * Like `getReservedSpace`, but only for the current position. It's used while the player is asked to point at something
 * on the board, because the tap targets are taller than plain tags.
 */
function getMinimalSpace({ messages }: BoardState, isOneRow: boolean): ReturnType<typeof getReservedSpace> {
  if (messages.length === 0) return 'rows';
  return isOneRow || messages.length === 1 ? 'chip' : 'chips';
}

/**
 * Removes the log index from a note. The numbers on a log's cells are terms, so an index would seem to refer to the
 * wrong cell. The original note can't be reworded, because courses quote it.
 */
const stripLogIndex = (note: string): string =>
  note.replace(/^committed entry \d+, of (term \d+),/, 'last committed entry ($1)');

/**
 * Shows the system-wide facts that no single node knows. If there are fewer than two, it also shows a legend for the
 * disk icon when one is needed.
 */
function BoardNotes({ state: { nodes, notes = [] }, fixedLayout }: Pick<BoardProps, 'state' | 'fixedLayout'>) {
  const hasDisk =
    fixedLayout.showsDisk &&
    [
      ...fixedLayout.largestTags.flat(),
      ...fixedLayout.table.rows.flatMap(({ contents }) => contents.flat()),
      ...nodes.flatMap((node) => buildNodeTags(node, undefined, fixedLayout.hides, [])),
    ].some(({ isOnDisk }) => isOnDisk);
  if (notes.length === 0 && !hasDisk && !fixedLayout.hasNotes) return null;
  return (
    <p class={styles.notes} data-notes>
      {notes.map((text) => (
        <BoardTarget key={text} label={text}>
          <b>
            {stripLogIndex(text)}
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

/** Screen readers get long logs after all the nodes, so that moving from one node to the next stays quick. */
const LongRowDescriptions = ({ state, before }: Pick<BoardProps, 'state' | 'before'>) => (
  <>
    {state.nodes.map((node, nodeIndex) => {
      const description = describeLongRow(buildNodeView(node, before?.nodes[nodeIndex]));
      return (
        description && (
          <p key={nodeIndex} class="hidden-text">
            {description}
          </p>
        )
      );
    })}
  </>
);

/** The buttons on the board are hidden from screen readers, so they mustn't take the focus either. */
function preventHiddenButtonFocus(event: Event): void {
  if ((event.target as Element).closest('[aria-hidden=true]')) event.preventDefault();
}
