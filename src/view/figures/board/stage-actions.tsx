import type { ComponentChildren, VNode } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { ActionButton } from '#view/figures/timeline/action-buttons.ts';
import type { OfferedMove } from '#view/figures/board-model/move-choices.ts';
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
  /** Whether taps are ignored, which they are while a mistake is being explained. */
  readonly isFrozen: boolean;
  /** If set, only this node's moves get buttons. */
  readonly actor: number | undefined;
}

/** The reason a tap on a disabled button was rejected. It's shown until the position or the hinted move changes. */
interface RejectedTap {
  readonly state: BoardState;
  /** The move that was hinted at the time of the tap. */
  readonly hintedMove: OfferedMove | undefined;
  readonly message: string | undefined;
}

/** The action buttons and caption below the stage. It uses the same components as the timeline board. */
export function StageActions({ state, grid, controls, caption, isFrozen, actor }: StageActionsProps): VNode {
  const { moves, forbidden, hintedMove, openMenuKey } = controls;
  const [rejectedTap, setRejectedTap] = useState<RejectedTap>();
  const slottedButtons = useRef<readonly SlottedButton<StageButton>[]>([]);
  const availableButtons = [
    ...buildStageButtons({ state, moves, forbidden }),
    ...(grid.canDrop ? [createDropButton(controls)] : []),
  ];
  // Carry the slots over from the last render, so that buttons don't move.
  slottedButtons.current = assignButtonSlots(availableButtons, slottedButtons.current);
  const buttons =
    actor === undefined
      ? placeButtonsOnGrid(slottedButtons.current, grid)
      : slottedButtons.current.filter(({ group }) => group === actor);
  const handlePress = ({ move, isDisabled, refusal }: ActionButton): void => {
    if (isFrozen) return;
    if (isDisabled) setRejectedTap({ state, hintedMove, message: refusal });
    // Only the drop button has no move of its own. It opens a menu of the messages that can be dropped.
    else if (move === undefined) controls.toggleMenu(DROP_MENU_KEY);
    else controls.makeMove(move);
  };
  const captionContent =
    rejectedTap?.state === state && rejectedTap.hintedMove === hintedMove ? rejectedTap.message : caption;
  return (
    <>
      <ActionGrid
        buttons={buttons}
        columns={grid.columns}
        rows={Math.max(grid.rows + Number(grid.hasSharedRow), countSlotRows(buttons, grid.columns))}
        selectedFault={openMenuKey === DROP_MENU_KEY ? 'drop' : undefined}
        isHinted={({ move }) => hintedMove !== undefined && move === hintedMove}
        onPress={handlePress}
      />
      <BoardCaption>{captionContent}</BoardCaption>
    </>
  );
}

const createDropButton = ({ moves }: BoardControls): StageButton => ({
  key: DROP_MENU_KEY,
  group: SHARED_GROUP,
  fault: 'drop',
  label: FAULT_BUTTONS.drop.label,
  isDisabled: !listHandleFaults(moves.flatMap(({ handles }) => handles)).includes('drop'),
  refusal: 'You can’t drop a message now.',
});
