/** `MoveStage` depends on the simulator, so it's lazy-loaded, and only for steps with moves. */
import { rejectExcludedImport } from '#base/excluded-import.ts';
import type { MoveAnswer } from '#content/actions/move.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import { Deferred, preloadComponent } from '#view/ui/layout/deferred.tsx';
import { StepFrame } from './step-frame.tsx';
import styles from './step.module.css';
import type { ActionWidget } from './widget.ts';

const loadStage = import.meta.env.WITHOUT_LAB
  ? rejectExcludedImport
  : async () => (await import('./move-stage.tsx')).MoveStage;
const loadPrepareMoveStep = import.meta.env.WITHOUT_LAB ? rejectExcludedImport : () => import('./prepare-move-step.ts');

export const moveWidget: ActionWidget<StepActionOf<'move'>, MoveAnswer> = {
  View: (props) => {
    const frameProps = { ...props, layout: 'picture' } as const;
    return (
      <Deferred load={loadStage} props={frameProps}>
        <StepFrame {...frameProps} diagram="board" picture={<div class={styles.stage} />} />
      </Deferred>
    );
  },
  prepare: async (ask) => {
    const [{ prepareMoveStep }] = await Promise.all([loadPrepareMoveStep(), preloadComponent(loadStage)]);
    await prepareMoveStep(ask);
  },
};
