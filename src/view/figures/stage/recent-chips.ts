/** Chooses the chips that stay in view on a busy board. The fold still offers every move on the others. */
import type { BoardMove } from '#simulation/puzzles/board-moves.ts';
import type { MessageChip } from '#view/figures/board/chips.ts';
import { listMoveChoices } from '#view/figures/board/move-choices.ts';

/** So many chips are taken in at a glance. */
const MOST_CHIPS = 3;

/** Only the age of a chip and its moves decide, because anything else would give the solution away. */
export function selectRecentChips(chips: readonly MessageChip[], moves: readonly BoardMove[]): readonly MessageChip[] {
  const isStuck = (chip: MessageChip): boolean =>
    ageOf(chip) > 0 && chip.messages.every(({ key }) => listMoveChoices(moves, key).length === 0);
  const kept = chips
    .toSorted((one, other) => Number(isStuck(one)) - Number(isStuck(other)) || ageOf(one) - ageOf(other))
    .filter((chip, rank) => rank < MOST_CHIPS || ageOf(chip) === 0);
  return chips.filter((chip) => kept.includes(chip));
}

const ageOf = ({ messages }: MessageChip): number => Math.min(...messages.map(({ age = 0 }) => age));
