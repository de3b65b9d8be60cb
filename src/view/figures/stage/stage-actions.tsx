import type { ComponentChildren, VNode } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { ActionButton } from '#view/figures/timeline/action-buttons.ts';
import { ActionGrid } from '#view/figures/timeline/action-grid.tsx';
import { Caption } from '#view/figures/timeline/caption.tsx';
import { FAULTS, faultsAmong } from '#view/figures/timeline/faults.ts';
import { rowsFor, slotted, type Slotted } from '#view/figures/timeline/slots.ts';
import type { BoardState } from '#simulation/simulator/board.ts';
import { onGrid, SHARED, stageButtons, type StageButton, type StageGrid } from './stage-buttons.ts';
import { DROPS, type BoardControls } from './use-board-controls.ts';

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
  const slots = useRef<readonly Slotted<StageButton>[]>([]);
  const offered = [...stageButtons({ state, moves, forbidden }), ...(grid.canDrop ? [dropButton(controls)] : [])];
  slots.current = slotted(offered, slots.current);
  const buttons =
    actor === undefined ? onGrid(slots.current, grid) : slots.current.filter(({ group }) => group === actor);
  const press = ({ index, isOff, refusal }: ActionButton): void => {
    if (isFrozen) return;
    if (isOff) setRefused({ state, shown, words: refusal });
    else if (index === undefined) controls.toggle(DROPS);
    else controls.makeMove(index);
  };
  const words = refused?.state === state && refused.shown === shown ? refused.words : caption;
  return (
    <>
      <ActionGrid
        buttons={buttons}
        columns={grid.columns}
        rows={Math.max(grid.rows + Number(grid.hasSharedRow), rowsFor(buttons, grid.columns))}
        chosen={open === DROPS ? 'drop' : undefined}
        isShown={({ index }) => shown !== undefined && index === shown}
        onPress={press}
      />
      <Caption>{words}</Caption>
    </>
  );
}

const dropButton = ({ moves }: BoardControls): StageButton => ({
  key: DROPS,
  group: SHARED,
  fault: 'drop',
  label: FAULTS.drop.label,
  isOff: !faultsAmong(moves.flatMap(({ handles }) => handles)).includes('drop'),
  refusal: 'You can’t drop a message now.',
});
