import { useRef } from 'preact/hooks';
import { useStageRoom } from '#view/figures/stage/use-stage-size.ts';
import type { Moment } from '#simulation/lab/moment.ts';
import type { LabModel } from '../lab-model.ts';
import { Holdings } from './holdings.tsx';
import { LeasePicture } from './lease-picture.tsx';
import { LogPicture } from './log-picture.tsx';
import styles from './pictures.module.css';

/** What the nodes hold, in the form that explains their family of protocols. It scrolls if it lacks room. */
export function FamilyPicture({ model, moment }: { readonly model: LabModel; readonly moment: Moment }) {
  const slot = useRef<HTMLDivElement>(null);
  const { height } = useStageRoom(slot);
  return (
    <div class={styles.slot} ref={slot} data-node-state>
      <div class={styles.card} style={{ height: `${height}px` }} role="group" aria-label="Node state" tabIndex={0}>
        {pictureOf(model, moment)}
      </div>
    </div>
  );
}

function pictureOf(model: LabModel, moment: Moment) {
  const { picture } = moment.setUp.guide;
  if (picture === 'logs') return <LogPicture moment={moment} />;
  if (picture === 'leases') return <LeasePicture model={model} />;
  return <Holdings moment={moment} isCompared={picture === 'replicas'} />;
}
