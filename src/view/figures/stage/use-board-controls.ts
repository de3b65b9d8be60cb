/** Remembers what the player has tapped on the board, and makes the moves. */
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { BoardMove } from '#simulation/puzzles/board-moves.ts';
import type { BoardState, ForbiddenMove } from '#simulation/simulator/board.ts';
import { buildMessageChips, selectChipAfterMove, type MessageChip } from '#view/figures/board/chips.ts';
import { findDeliveryMove } from '#view/figures/board/move-choices.ts';
import { selectRecentChips } from './recent-chips.ts';

/** A node by its number, a chip by its key, or the fold. */
export type BoardMenuKey = number | string;

/** What every part of the board needs to know about the play. */
export interface BoardControls {
  /** False while the board can only be looked at. */
  readonly isInteractive: boolean;
  readonly moves: readonly BoardMove[];
  readonly forbidden: readonly ForbiddenMove[];
  readonly shown: number | undefined;
  /** Without those that are folded because they are old. */
  readonly chips: readonly MessageChip[];
  /** The key of the chip that draws its routes. */
  readonly selected: string | undefined;
  /** Whose menu is open. */
  readonly open: BoardMenuKey | null;
  readonly makeMove: (index: number) => void;
  readonly select: (chip: string) => void;
  /** Opens a menu, or closes it if it is open. `null` closes any menu. */
  readonly toggle: (opened: BoardMenuKey | null) => void;
}

export interface PlayableBoardProps {
  readonly state: BoardState;
  readonly moves?: readonly BoardMove[];
  readonly forbidden?: readonly ForbiddenMove[] | undefined;
  /** Absent while the board can only be looked at. */
  readonly onMove?: (index: number) => void;
  /** The index of a move to point at. Its button stands out, and if that is in a menu, the menu opens. */
  readonly shown?: number | undefined;
}

/** The key of the count that stands for all messages without a chip of their own. */
export const COLLAPSED_MESSAGES_KEY = 'fold';

/** The key of the menu that lists the messages which can be dropped. */
export const DROP_MENU_KEY = 'drops';

const none = [] as const;

export function useBoardControls({
  state,
  moves = none,
  forbidden = none,
  onMove,
  shown,
}: PlayableBoardProps): BoardControls {
  const [menu, setMenu] = useState<{ readonly of: BoardMenuKey; readonly in: BoardState } | null>(null);
  const isPlayed = onMove !== undefined;
  const chips = useMemo(
    () => (isPlayed ? selectRecentChips(buildMessageChips(state), moves) : buildMessageChips(state)),
    [state, moves.length],
  );
  const { selected, select } = useSelection(chips, moves);
  const handlesOf = (index: number | undefined) => moves.find((move) => move.index === index)?.handles ?? [];
  const open = menu?.in === state ? menu.of : null;
  const show = (opened: BoardMenuKey | null): void => setMenu(opened === null ? null : { of: opened, in: state });
  useLayoutEffect(() => {
    const [handle] = handlesOf(shown);
    if (handle?.on === 'message') {
      const chip = chips.find(({ messages }) => messages.some(({ key }) => key === handle.key));
      if (chip) select(chip.key);
      show(chip && handle.kind === 'deliver' ? null : (chip?.key ?? COLLAPSED_MESSAGES_KEY));
    } else if (handle) show(null);
  }, [shown]);
  return {
    isInteractive: isPlayed,
    moves,
    forbidden,
    shown,
    chips,
    selected,
    open,
    makeMove: (index) => {
      show(null);
      onMove?.(index);
    },
    select: (chip) => {
      select(chip);
      show(null);
    },
    toggle: (opened) => show(opened === open ? null : opened),
  };
}

/** A tap selects a chip until the next move, which may select a newer one that can arrive. */
function useSelection(
  chips: readonly MessageChip[],
  moves: readonly BoardMove[],
): Pick<BoardControls, 'selected' | 'select'> {
  const [tapped, setTapped] = useState<{ readonly key: string; readonly among: readonly MessageChip[] } | null>(null);
  const last = useRef<Pick<BoardControls, 'chips' | 'selected'>>({ chips: [], selected: undefined });
  let { selected } = last.current;
  if (last.current.chips !== chips) {
    const free = chips.filter(({ messages }) => messages.some(({ key }) => findDeliveryMove(moves, key)));
    selected = selectChipAfterMove(free.length > 0 ? free : chips, last.current.chips, selected);
  }
  if (tapped?.among === chips) selected = tapped.key;
  last.current = { chips, selected };
  return { selected, select: (key) => setTapped({ key, among: chips }) };
}
