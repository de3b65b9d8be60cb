import { useMemo, useRef } from 'preact/hooks';
import type { Point } from '#content/figures/drawing.ts';
import type { BoardState } from '#simulation/simulator/board.ts';
import { getCrownPosition, type NodeSeat } from './board-layout.ts';
import { layOutChips } from './chip-layout.ts';
import type { MessageChip } from '#view/figures/board-model/chips.ts';
import { findDeliveryMove } from '#view/figures/board-model/move-choices.ts';
import { TAP_TARGET_SIZE, type StageBox, type StageSize } from './stage-geometry.ts';
import { measureTextWidth, type PageFont } from './measure-text.ts';
import type { BoardControls } from './use-board-controls.ts';

/** These sizes must match `messages.module.css`. */
const LABEL_FONT_SIZE_PX = 12.5;
const ROUTE_FONT_SIZE_PX = 11;
const CHIP_PADDING_PX = 26;
const CHIP_HEIGHT_PX = 38;
const COLLAPSED_COUNTER_WIDTH_PX = 76;
const CROWN_SIZE_PX: Point = [18, 12];

/**
 * Returns the box of each chip that fits on the stage, by key, plus the box of the collapsed messages' counter if it's
 * needed. Chips keep their positions where possible, so that they don't move just as the player is about to tap.
 */
export function useChipLayout(
  stageSize: StageSize,
  seats: readonly NodeSeat[],
  { chips, selected, moves }: BoardControls,
  state: BoardState,
  font: PageFont,
): ReadonlyMap<string, StageBox> {
  const previous = useRef<{ readonly stageSize: StageSize; readonly boxes: ReadonlyMap<string, StageBox> } | null>(
    null,
  );
  return useMemo(() => {
    const height = Math.max(TAP_TARGET_SIZE, Math.ceil(CHIP_HEIGHT_PX * font.scale));
    // Without a chip, this returns the size of the counter for collapsed messages.
    const sizeOf = (chip?: MessageChip): Point => {
      if (!chip) return [Math.ceil(COLLAPSED_COUNTER_WIDTH_PX * font.scale), height];
      // 600 and 400 are font weights.
      const labelWidth = measureTextWidth(chip.label, 600, LABEL_FONT_SIZE_PX, font);
      return [
        Math.min(
          stageSize.width,
          CHIP_PADDING_PX + Math.max(labelWidth, measureTextWidth(chip.route, 400, ROUTE_FONT_SIZE_PX, font)),
        ),
        height,
      ];
    };
    const previousBoxes =
      previous.current?.stageSize === stageSize ? previous.current.boxes : new Map<string, StageBox>();
    const hasCollapsedMessages = chips.flatMap(({ messages }) => messages).length < state.messages.length;
    const obstacles = seats.flatMap((seat, nodeIndex): StageBox[] =>
      state.nodes[nodeIndex]?.summary.isInCharge ? [[getCrownPosition(seat), CROWN_SIZE_PX]] : [],
    );
    // A chip is stuck if none of its messages can be delivered now.
    const stuckKeys = chips
      .filter(({ messages }) => !messages.some(({ key }) => findDeliveryMove(moves, key)))
      .map(({ key }) => key);
    const boxes = layOutChips({
      stageSize,
      seats,
      chips,
      selected,
      stuckKeys,
      hasCollapsedMessages,
      obstacles,
      sizeOf,
      previousBoxes,
    });
    previous.current = { stageSize, boxes };
    return boxes;
  }, [stageSize, seats, chips, selected]);
}
