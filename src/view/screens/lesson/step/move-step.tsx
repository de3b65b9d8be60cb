/** The stage needs the simulator, so it is loaded only for a step with moves. */
import { leftOut } from '#base/excluded-import.ts';
import type { MadeMoves } from '#content/actions/move.ts';
import type { AskOf } from '#content/lessons/step.ts';
import { Deferred, loadAhead } from '#view/ui/layout/deferred.tsx';
import { StepFrame } from './step-frame.tsx';
import styles from './step.module.css';
import type { ActionWidget } from './widget.ts';

const loadStage = import.meta.env.WITHOUT_LAB ? leftOut : async () => (await import('./move-stage.tsx')).MoveStage;
const loadMoveSetUp = import.meta.env.WITHOUT_LAB ? leftOut : () => import('./prepare-move-step.ts');

export const moveWidget: ActionWidget<AskOf<'move'>, MadeMoves> = {
  View: (props) => {
    const framed = { ...props, layout: 'picture' } as const;
    return (
      <Deferred load={loadStage} props={framed}>
        <StepFrame {...framed} diagram="board" picture={<div class={styles.stage} />} />
      </Deferred>
    );
  },
  prepare: async (ask) => {
    const [{ loadSetUp }] = await Promise.all([loadMoveSetUp(), loadAhead(loadStage)]);
    await loadSetUp(ask);
  },
};
