import { layOutLeaseBars, type LeaseBar } from '#optional/lab/rules/pictures/lease-bars.ts';
import type { LabModel } from '../lab-model.ts';
import { useAnimatedMoment } from '../use-frames.ts';
import styles from './pictures.module.css';

const toPercent = (fraction: number): string => `${(100 * fraction).toFixed(2)}%`;

/**
 * Shows a row for each node, with what it currently believes above a bar of what it believed earlier. A dashed end is
 * the time left on a timer.
 */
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
              <span class="hidden-text">{describeEarlierStates(bars, now)}</span>
            </dd>
            <dd class={styles.track} aria-hidden="true">
              {bars.map(({ kind, label, from, until }, index) => (
                <i key={index} data-bar={kind} style={{ left: toPercent(from), width: toPercent(until - from) }}>
                  {kind !== 'stopped' && <span>{label}</span>}
                </i>
              ))}
              <b style={{ left: toPercent(now) }} />
            </dd>
          </div>
        ))}
      </dl>
      <p class={styles.axis} aria-hidden="true">
        <span>earlier</span>
        <span style={{ left: toPercent(now) }}>now</span>
        <span>time left</span>
      </p>
    </>
  );
}

/** Names up to two of a node's most recent past states, for screen readers. The text continues the current state's. */
function describeEarlierStates(bars: readonly LeaseBar[], nowPosition: number): string {
  const earlierLabels = bars.filter(({ label, until }) => label && until < nowPosition).map(({ label }) => label);
  return earlierLabels.length > 0 ? `. Before: ${earlierLabels.slice(-2).join('; ')}.` : '';
}
