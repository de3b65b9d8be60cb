/**
 * Tracks the selected chip and the open menu on the board, and passes on the player's moves. A chip is the tappable
 * label of one or more in-flight messages.
 */
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { BoardState, ForbiddenMove } from '#simulation/simulator/board.ts';
import { buildMessageChips, selectChipAfterMove, type MessageChip } from '#view/figures/board-model/chips.ts';
import { findDeliveryMove, listMoveChoices, type OfferedMove } from '#view/figures/board-model/move-choices.ts';

/** Identifies a menu: a node's index, a chip's key, `COLLAPSED_MESSAGES_KEY` or `DROP_MENU_KEY`. */
export type BoardMenuKey = number | string;

/** The interaction state and callbacks that all parts of the board share. */
export interface BoardControls {
  /** False while the board is read-only. */
  readonly isInteractive: boolean;
  readonly moves: readonly OfferedMove[];
  readonly forbidden: readonly ForbiddenMove[];
  readonly hintedMove: OfferedMove | undefined;
  /** The visible chips. On an interactive board, older chips are collapsed and left out. */
  readonly chips: readonly MessageChip[];
  /** The key of the selected chip, whose routes are drawn. */
  readonly selected: string | undefined;
  /** The menu that's open, if any. */
  readonly openMenuKey: BoardMenuKey | null;
  readonly makeMove: (move: OfferedMove) => void;
  readonly select: (chipKey: string) => void;
  /** Opens a menu, or closes it if it's already open. Pass `null` to close any menu. */
  readonly toggleMenu: (menuKey: BoardMenuKey | null) => void;
}

export interface PlayableBoardProps {
  readonly state: BoardState;
  readonly moves?: readonly OfferedMove[];
  readonly forbidden?: readonly ForbiddenMove[] | undefined;
  /** Omit this to make the board read-only. */
  readonly onMove?: (move: OfferedMove) => void;
  readonly hintedMove?: OfferedMove | undefined;
}

/** The key of the counter that represents all messages without a chip of their own. */
export const COLLAPSED_MESSAGES_KEY = 'fold';

/** The key of the menu that lists the messages that can be dropped. */
export const DROP_MENU_KEY = 'drops';

/** A shared empty array, so that the default values keep their identity between renders. */
const EMPTY = [] as const;

export function useBoardControls({
  state,
  moves = EMPTY,
  forbidden = EMPTY,
  onMove,
  hintedMove,
}: PlayableBoardProps): BoardControls {
  // The menu remembers the position it was opened in, so that a new position closes it.
  const [menu, setMenu] = useState<{ readonly key: BoardMenuKey; readonly openedInState: BoardState } | null>(null);
  const isInteractive = onMove !== undefined;
  const chips = useMemo(
    () => (isInteractive ? selectRecentChips(buildMessageChips(state), moves) : buildMessageChips(state)),
    [state, moves.length],
  );
  const { selected, select } = useChipSelection(chips, moves);
  const openMenuKey = menu?.openedInState === state ? menu.key : null;
  const setOpenMenu = (menuKey: BoardMenuKey | null): void =>
    setMenu(menuKey === null ? null : { key: menuKey, openedInState: state });
  // Reveal the hinted move's button, by selecting its chip and opening the menu that contains it, if any.
  useLayoutEffect(() => {
    const handle = hintedMove?.handles[0];
    if (handle?.on === 'message') {
      const chip = chips.find(({ messages }) => messages.some(({ key }) => key === handle.key));
      if (chip) select(chip.key);
      // Delivering a visible chip needs no menu. Other moves are in the chip's menu, or else in the collapsed messages'
      // menu.
      setOpenMenu(chip && handle.kind === 'deliver' ? null : (chip?.key ?? COLLAPSED_MESSAGES_KEY));
    } else if (handle) setOpenMenu(null);
  }, [hintedMove]);
  return {
    isInteractive,
    moves,
    forbidden,
    hintedMove,
    chips,
    selected,
    openMenuKey,
    makeMove: (move) => {
      setOpenMenu(null);
      onMove?.(move);
    },
    select: (chipKey) => {
      select(chipKey);
      setOpenMenu(null);
    },
    toggleMenu: (menuKey) => setOpenMenu(menuKey === openMenuKey ? null : menuKey),
  };
}

/**
 * Tracks the selected chip. A tap selects a chip until `chips` changes. `selectChipAfterMove` then picks one, from the
 * chips that can be delivered if there are any.
 */
function useChipSelection(
  chips: readonly MessageChip[],
  moves: readonly OfferedMove[],
): Pick<BoardControls, 'selected' | 'select'> {
  // `chipsAtTap` is the list of chips at the time of the tap. The tap no longer applies once that list changes.
  const [lastTap, setLastTap] = useState<{ readonly key: string; readonly chipsAtTap: readonly MessageChip[] } | null>(
    null,
  );
  const previous = useRef<Pick<BoardControls, 'chips' | 'selected'>>({ chips: [], selected: undefined });
  let { selected } = previous.current;
  if (previous.current.chips !== chips) {
    const deliverableChips = chips.filter(({ messages }) => messages.some(({ key }) => findDeliveryMove(moves, key)));
    selected = selectChipAfterMove(
      deliverableChips.length > 0 ? deliverableChips : chips,
      previous.current.chips,
      selected,
    );
  }
  if (lastTap?.chipsAtTap === chips) selected = lastTap.key;
  previous.current = { chips, selected };
  return { selected, select: (key) => setLastTap({ key, chipsAtTap: chips }) };
}

/** The number of chips that a player can take in at a glance. Chips that were just sent are shown even beyond this. */
const MAX_VISIBLE_CHIPS = 3;

/**
 * Returns up to `MAX_VISIBLE_CHIPS` chips, plus any more that were just sent, in their original order. Older chips
 * without any moves are dropped first, and then the oldest. Nothing else is considered, because it would give away the
 * solution.
 */
export function selectRecentChips(
  chips: readonly MessageChip[],
  moves: readonly OfferedMove[],
): readonly MessageChip[] {
  const isStuck = (chip: MessageChip): boolean =>
    getChipAge(chip) > 0 && chip.messages.every(({ key }) => listMoveChoices(moves, key).length === 0);
  const visibleChips = chips
    .toSorted((a, b) => Number(isStuck(a)) - Number(isStuck(b)) || getChipAge(a) - getChipAge(b))
    .filter((chip, rank) => rank < MAX_VISIBLE_CHIPS || getChipAge(chip) === 0);
  return chips.filter((chip) => visibleChips.includes(chip));
}

const getChipAge = ({ messages }: MessageChip): number => Math.min(...messages.map(({ age = 0 }) => age));
