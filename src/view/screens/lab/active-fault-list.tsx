import { Icon } from '#view/ui/styles/icon.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { listActiveFaults, type ActiveFault } from '#simulation/lab/active-faults.ts';
import styles from './lab-screen.module.css';
import type { LabModel } from './lab-model.ts';
import { getLabNarration } from './narration.tsx';
import type { RunProgress } from './lab-state.ts';

interface FaultsPartProps {
  readonly model: LabModel;
  readonly progress: RunProgress;
  /** Called when a fault's button is about to disappear, so that the focus can go elsewhere. */
  readonly onRepaired: () => void;
}

/** Everything that is wrong with the cluster at the moment. A tap on a fault repairs it. */
export function ActiveFaultList({ model, progress: { setUp, run }, onRepaired }: FaultsPartProps) {
  const world = run.history()[model.cursor.value]?.world ?? run.worldBeforeHistory();
  // A question needs the room. It explains its answer itself, and the odd lost message plays no part in it.
  const isAsked = model.asked.value !== null;
  const faults = listActiveFaults(setUp, world, model.pastHere()).filter(({ ends }) => !isAsked || ends === undefined);
  // The hint takes the same room, so that the cluster stays where it is when the first fault comes.
  if (faults.length === 0 && isAsked) return <div class={styles.hint} />;
  if (faults.length === 0 && run.hasEnded() && model.cursor.value === run.history().length - 1) {
    return (
      <p class={styles.hint}>
        The run is over.
        <button type="button" class={styles.tool} onClick={() => (model.change(model.settings.peek()), onRepaired())}>
          Start again
        </button>
      </p>
    );
  }
  if (faults.length === 0) return <p class={styles.hint}>Tap a node to cause a fault. Rings are timers.</p>;
  const repair = (fault: ActiveFault) => {
    model.act(fault);
    announce(fault.moves.length > 0 ? getLabNarration(model) : `${fault.repairLabel}.`);
    onRepaired();
  };
  return (
    <ul class={styles.wrong} aria-label="Active faults">
      {faults.map((fault) => (
        <li key={fault.repairLabel}>
          <button type="button" data-chance={fault.ends !== undefined} onClick={() => repair(fault)}>
            <span>{typeof fault.text === 'string' ? fault.text : <Split sides={fault.text} />}</span>
            <span class="hidden-text">: {fault.repairLabel}</span>
            <Icon name="cross" />
          </button>
        </li>
      ))}
    </ul>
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
