import type { ComponentChildren, VNode } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { ActionButton } from '#view/figures/timeline/action-buttons.ts';
import { ActionGrid } from '#view/figures/timeline/action-grid.tsx';
import { BoardCaption } from '#view/figures/timeline/caption.tsx';
import { FAULT_BUTTONS, listHandleFaults } from '#view/figures/timeline/faults.ts';
import { countSlotRows, assignButtonSlots, type SlottedButton } from '#view/figures/timeline/slots.ts';
import type { BoardState } from '#simulation/simulator/board.ts';
import {
  placeButtonsOnGrid,
  SHARED_GROUP,
  buildStageButtons,
  type StageButton,
  type StageGrid,
} from './stage-buttons.ts';
import { DROP_MENU_KEY, type BoardControls } from './use-board-controls.ts';

interface StageActionsProps {
  readonly state: BoardState;
  readonly grid: StageGrid;
  readonly controls: BoardControls;
  readonly caption: ComponentChildren;
  readonly isFrozen: boolean;
  /** If it's given, only this node's moves get a button. */
  readonly actor: number | undefined;
}

/** Why a tap made no move. It only counts in its own position, and until a hint. */
interface Refusal {
  readonly state: BoardState;
  readonly shown: number | undefined;
  readonly words: string | undefined;
}

/** The same buttons and caption as below a timeline. */
export function StageActions({ state, grid, controls, caption, isFrozen, actor }: StageActionsProps): VNode {
  const { moves, forbidden, shown, open } = controls;
  const [refused, setRefused] = useState<Refusal>();
  const slots = useRef<readonly SlottedButton<StageButton>[]>([]);
  const offered = [...buildStageButtons({ state, moves, forbidden }), ...(grid.canDrop ? [dropButton(controls)] : [])];
  slots.current = assignButtonSlots(offered, slots.current);
  const buttons =
    actor === undefined
      ? placeButtonsOnGrid(slots.current, grid)
      : slots.current.filter(({ group }) => group === actor);
  const press = ({ index, isDisabled, refusal }: ActionButton): void => {
    if (isFrozen) return;
    if (isDisabled) setRefused({ state, shown, words: refusal });
    else if (index === undefined) controls.toggle(DROP_MENU_KEY);
    else controls.makeMove(index);
  };
  const words = refused?.state === state && refused.shown === shown ? refused.words : caption;
  return (
    <>
      <ActionGrid
        buttons={buttons}
        columns={grid.columns}
        rows={Math.max(grid.rows + Number(grid.hasSharedRow), countSlotRows(buttons, grid.columns))}
        chosen={open === DROP_MENU_KEY ? 'drop' : undefined}
        isShown={({ index }) => shown !== undefined && index === shown}
        onPress={press}
      />
      <BoardCaption>{words}</BoardCaption>
    </>
  );
}

const dropButton = ({ moves }: BoardControls): StageButton => ({
  key: DROP_MENU_KEY,
  group: SHARED_GROUP,
  fault: 'drop',
  label: FAULT_BUTTONS.drop.label,
  isDisabled: !listHandleFaults(moves.flatMap(({ handles }) => handles)).includes('drop'),
  refusal: 'You can’t drop a message now.',
});
