import { useMemo, useRef } from 'preact/hooks';
import type { Point } from '#content/figures/drawing.ts';
import type { BoardState } from '#simulation/simulator/board.ts';
import { crownOf, type Seat } from './board-layout.ts';
import { placeChips } from './chip-layout.ts';
import type { Chip } from '#view/figures/board/chips.ts';
import { deliveryOf } from '#view/figures/board/move-choices.ts';
import { TARGET, type StageBox, type StageRoom } from './stage-geometry.ts';
import { widthOfText, type Lettering } from './measure-text.ts';
import type { BoardControls } from './use-board-controls.ts';

/** These match `messages.module.css`. */
const LABEL_SIZE = 12.5;
const ROUTE_SIZE = 11;
const PADDING = 26;
const HEIGHT = 38;
const FOLD_WIDTH = 76;
const CROWN_SIZE: Point = [18, 12];

/** Places the chips, and remembers where they were, so that none moves away from the finger. */
export function useChipPlaces(
  room: StageRoom,
  seats: readonly Seat[],
  { chips, selected, moves }: BoardControls,
  state: BoardState,
  lettering: Lettering,
): ReadonlyMap<string, StageBox> {
  const last = useRef<{ readonly room: StageRoom; readonly places: ReadonlyMap<string, StageBox> } | null>(null);
  return useMemo(() => {
    const height = Math.max(TARGET, Math.ceil(HEIGHT * lettering.scale));
    const sizeOf = (chip?: Chip): Point => {
      if (!chip) return [Math.ceil(FOLD_WIDTH * lettering.scale), height];
      const label = widthOfText(chip.label, 600, LABEL_SIZE, lettering);
      return [
        Math.min(room.width, PADDING + Math.max(label, widthOfText(chip.route, 400, ROUTE_SIZE, lettering))),
        height,
      ];
    };
    const earlier = last.current?.room === room ? last.current.places : new Map<string, StageBox>();
    const hasFolded = chips.flatMap(({ messages }) => messages).length < state.messages.length;
    const obstacles = seats.flatMap((seat, self): StageBox[] =>
      state.nodes[self]?.summary.isInCharge ? [[crownOf(seat), CROWN_SIZE]] : [],
    );
    const stuck = chips
      .filter(({ messages }) => !messages.some(({ key }) => deliveryOf(moves, key)))
      .map(({ key }) => key);
    const places = placeChips({ room, seats, chips, selected, stuck, hasFolded, obstacles, sizeOf, earlier });
    last.current = { room, places };
    return places;
  }, [room, seats, chips, selected]);
}
