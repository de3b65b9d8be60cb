/**
 * Selects the chips that stay visible on a busy board. Moves on the others are still available under "more messages".
 */
import type { MessageChip } from '#view/figures/board-model/chips.ts';
import { listMoveChoices, type OfferedMove } from '#view/figures/board-model/move-choices.ts';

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
