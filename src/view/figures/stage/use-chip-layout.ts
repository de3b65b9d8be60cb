import { useMemo, useRef } from 'preact/hooks';
import type { Point } from '#content/figures/drawing.ts';
import type { BoardState } from '#simulation/simulator/board.ts';
import { getCrownPosition, type NodeSeat } from './board-layout.ts';
import { layOutChips } from './chip-layout.ts';
import type { MessageChip } from '#view/figures/board/chips.ts';
import { findDeliveryMove } from '#view/figures/board/move-choices.ts';
import { TAP_TARGET_SIZE, type StageBox, type StageSize } from './stage-geometry.ts';
import { measureTextWidth, type PageFont } from './measure-text.ts';
import type { BoardControls } from './use-board-controls.ts';

/** These match `messages.module.css`. */
const LABEL_SIZE = 12.5;
const ROUTE_SIZE = 11;
const PADDING = 26;
const HEIGHT = 38;
const FOLD_WIDTH = 76;
const CROWN_SIZE: Point = [18, 12];

/** Places the chips, and remembers where they were, so that none moves away from the finger. */
export function useChipLayout(
  room: StageSize,
  seats: readonly NodeSeat[],
  { chips, selected, moves }: BoardControls,
  state: BoardState,
  lettering: PageFont,
): ReadonlyMap<string, StageBox> {
  const last = useRef<{ readonly room: StageSize; readonly places: ReadonlyMap<string, StageBox> } | null>(null);
  return useMemo(() => {
    const height = Math.max(TAP_TARGET_SIZE, Math.ceil(HEIGHT * lettering.scale));
    const sizeOf = (chip?: MessageChip): Point => {
      if (!chip) return [Math.ceil(FOLD_WIDTH * lettering.scale), height];
      const label = measureTextWidth(chip.label, 600, LABEL_SIZE, lettering);
      return [
        Math.min(room.width, PADDING + Math.max(label, measureTextWidth(chip.route, 400, ROUTE_SIZE, lettering))),
        height,
      ];
    };
    const earlier = last.current?.room === room ? last.current.places : new Map<string, StageBox>();
    const hasFolded = chips.flatMap(({ messages }) => messages).length < state.messages.length;
    const obstacles = seats.flatMap((seat, self): StageBox[] =>
      state.nodes[self]?.summary.isInCharge ? [[getCrownPosition(seat), CROWN_SIZE]] : [],
    );
    const stuck = chips
      .filter(({ messages }) => !messages.some(({ key }) => findDeliveryMove(moves, key)))
      .map(({ key }) => key);
    const places = layOutChips({ room, seats, chips, selected, stuck, hasFolded, obstacles, sizeOf, earlier });
    last.current = { room, places };
    return places;
  }, [room, seats, chips, selected]);
}
