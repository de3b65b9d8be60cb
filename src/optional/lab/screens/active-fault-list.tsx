import { Icon } from '#view/ui/styles/icon.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { listActiveFaults, type ActiveFault } from '#optional/lab/rules/active-faults.ts';
import styles from './lab-screen.module.css';
import type { LabModel } from './lab-model.ts';
import { getLabNarration } from './narration.tsx';
import type { RunProgress } from './lab-state.ts';

interface ActiveFaultListProps {
  readonly model: LabModel;
  readonly progress: RunProgress;
  /** Called when the focused button is about to disappear, so that the focus can be moved elsewhere. */
  readonly onRepaired: () => void;
}

/** Lists the faults that currently affect the cluster. Tapping a fault repairs it. */
export function ActiveFaultList({ model, progress: { setUp, run }, onRepaired }: ActiveFaultListProps) {
  const world = run.getStateAt(model.cursor.value).world;
  // During a what-if question, hide message loss and duplication (`networkFaults`). The question needs the space, and
  // an occasional lost message plays no part in its answer.
  const isWhatIfActive = model.activeWhatIf.value !== null;
  const faults = listActiveFaults(setUp, world, model.getPathToMoment()).filter(
    ({ networkFaults }) => !isWhatIfActive || networkFaults === undefined,
  );
  // The hint takes up the same space as the list, so that the cluster doesn't move when the first fault appears.
  if (faults.length === 0 && isWhatIfActive) return <div class={styles.hint} />;
  if (faults.length === 0 && run.hasEnded() && model.cursor.value === run.history().length - 1) {
    return (
      <p class={styles.hint}>
        The run is over.
        <button type="button" class={styles.tool} onClick={() => (model.startRun(model.settings.peek()), onRepaired())}>
          Start again
        </button>
      </p>
    );
  }
  if (faults.length === 0) return <p class={styles.hint}>Tap a node to cause a fault. Rings are timers.</p>;
  const repair = (fault: ActiveFault) => {
    model.applyAction(fault);
    announce(fault.moves.length > 0 ? getLabNarration(model) : `${fault.repairLabel}.`);
    onRepaired();
  };
  return (
    <ul class={styles.wrong} aria-label="Active faults">
      {faults.map((fault) => (
        <li key={fault.repairLabel}>
          <button type="button" data-chance={fault.networkFaults !== undefined} onClick={() => repair(fault)}>
            <span>{typeof fault.text === 'string' ? fault.text : <PartitionLabel sides={fault.text} />}</span>
            <span class="hidden-text">: {fault.repairLabel}</span>
            <Icon name="cross" />
          </button>
        </li>
      ))}
    </ul>
  );
}

function PartitionLabel({ sides: [firstSide, secondSide] }: { readonly sides: readonly [string, string] }) {
  return (
    <>
      {firstSide} <span class="hidden-text">cut off from</span>
      <Icon name="cut" /> {secondSide}
    </>
  );
}
