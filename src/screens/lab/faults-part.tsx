import { Icon } from '#ui/styles/icon.tsx';
import { announce } from '#ui/layout/live-region.tsx';
import { activeFaults, type ActiveFault } from '#lab/active-faults.ts';
import styles from './lab-screen.module.css';
import type { LabModel } from './lab-model.ts';
import type { RunProgress } from './lab-state.ts';

interface FaultsPartProps {
  readonly model: LabModel;
  readonly progress: RunProgress;
}

/** Everything that is wrong with the cluster at the moment. A tap on a fault repairs it. Above the faults stands what they lead to. */
export function FaultsPart({ model, progress: { setUp, run } }: FaultsPartProps) {
  const world = run.kept()[model.cursor.value]?.world ?? run.before();
  // A question needs the room. It explains its answer itself, and the odd lost message plays no part in it.
  const isAsked = model.asked.value !== null;
  const faults = activeFaults(setUp, world, model.pastHere()).filter(({ ends }) => !isAsked || ends === undefined);
  if (faults.length === 0) return null;
  const repair = (fault: ActiveFault) => {
    model.act(fault);
    announce(`${fault.repair}.`);
  };
  const { entry, settings } = setUp;
  const [usual = 0] = entry.sizes ?? [];
  const cause = isAsked || settings.broken ? null : entry.cause?.(world, settings.size ?? usual);
  return (
    <>
      {cause && <p class={styles.cause}>{cause}</p>}
      <ul class={styles.wrong} aria-label="What is wrong now">
        {faults.map((fault) => (
          <li key={fault.repair}>
            <button type="button" onClick={() => repair(fault)}>
              <span>{typeof fault.text === 'string' ? fault.text : <Split sides={fault.text} />}</span>
              <span class="hidden-text">: {fault.repair}</span>
              <Icon name="cross" />
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}

function Split({ sides: [ones, others] }: { readonly sides: readonly [string, string] }) {
  return (
    <>
      {ones} <span class="hidden-text">cut off from</span>
      <Icon name="cut" /> {others}
    </>
  );
}
