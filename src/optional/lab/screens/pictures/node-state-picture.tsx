import { useRef } from 'preact/hooks';
import { useStageSize } from '#view/figures/board/use-stage-size.ts';
import type { LabMoment } from '#optional/lab/rules/moment.ts';
import type { LabModel } from '../lab-model.ts';
import { HoldingsPicture } from './holdings.tsx';
import { LeasePicture } from './lease-picture.tsx';
import { LogPicture } from './log-picture.tsx';
import styles from './pictures.module.css';

/** Shows the nodes' state in the form that best explains their family of protocols. It scrolls if it doesn't fit. */
export function NodeStatePicture({ model, moment }: { readonly model: LabModel; readonly moment: LabMoment }) {
  const slot = useRef<HTMLDivElement>(null);
  const { height } = useStageSize(slot);
  return (
    <div class={styles.slot} ref={slot} data-node-state>
      <div class={styles.card} style={{ height: `${height}px` }} role="group" aria-label="Node state" tabIndex={0}>
        {renderPicture(model, moment)}
      </div>
    </div>
  );
}

function renderPicture(model: LabModel, moment: LabMoment) {
  const { picture } = moment.setUp.guide;
  if (picture === 'logs') return <LogPicture moment={moment} />;
  if (picture === 'leases') return <LeasePicture model={model} />;
  return <HoldingsPicture moment={moment} showsReplicas={picture === 'replicas'} />;
}
