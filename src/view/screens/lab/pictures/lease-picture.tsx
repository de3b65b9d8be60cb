import { layOutLeaseBars, type LeaseBar } from '#simulation/lab/pictures/lease-bars.ts';
import type { LabModel } from '../lab-model.ts';
import { useAnimatedMoment } from '../use-frames.ts';
import styles from './pictures.module.css';

const percent = (share: number): string => `${(100 * share).toFixed(2)}%`;

/** A row for each node: what it believes now, over a bar of what it has believed. A dashed end is what is left of a timer. */
export function LeasePicture({ model }: { readonly model: LabModel }) {
  const moment = useAnimatedMoment(model);
  if (moment === null) return null;
  const { now, rows } = layOutLeaseBars(moment);
  return (
    <>
      <dl class={styles.leases}>
        {rows.map(({ node, bars, state }) => (
          <div key={node}>
            <dt>{moment.setUp.names[node]}</dt>
            <dd>
              {state}
              <span class="hidden-text">{earlierText(bars, now)}</span>
            </dd>
            <dd class={styles.track} aria-hidden="true">
              {bars.map(({ kind, label, from, until }, index) => (
                <i key={index} data-bar={kind} style={{ left: percent(from), width: percent(until - from) }}>
                  {kind !== 'stopped' && <span>{label}</span>}
                </i>
              ))}
              <b style={{ left: percent(now) }} />
            </dd>
          </div>
        ))}
      </dl>
      <p class={styles.axis} aria-hidden="true">
        <span>earlier</span>
        <span style={{ left: percent(now) }}>now</span>
        <span>time left</span>
      </p>
    </>
  );
}

function earlierText(bars: readonly LeaseBar[], now: number): string {
  const earlier = bars.filter(({ label, until }) => label && until < now).map(({ label }) => label);
  return earlier.length > 0 ? `. Before: ${earlier.slice(-2).join('; ')}.` : '';
}
