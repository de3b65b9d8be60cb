import type { Moment } from '#lab/moment.ts';
import type { LabModel } from '../lab-model.ts';
import { Holdings } from './holdings.tsx';
import { LeasePicture } from './lease-picture.tsx';
import { LogPicture } from './log-picture.tsx';
import css from './pictures.module.css';

/** What the nodes hold, in the form that explains their family of protocols. It scrolls if it lacks room. */
export function FamilyPicture({ model, moment }: { readonly model: LabModel; readonly moment: Moment }) {
  return (
    <div class={css.card} role="group" aria-label="Node state" tabIndex={0} data-node-state>
      {pictureOf(model, moment)}
    </div>
  );
}

function pictureOf(model: LabModel, moment: Moment) {
  const { picture } = moment.setUp.guide;
  if (picture === 'logs') return <LogPicture moment={moment} />;
  if (picture === 'leases') return <LeasePicture model={model} />;
  return <Holdings moment={moment} isCompared={picture === 'replicas'} />;
}
