/** Lets the learner bring back a run after a new setting, protocol or move has discarded their work in it. */
import { batch, computed, signal } from '@preact/signals';
import { isDeepEqual } from '#base/deep-equal.ts';
import type { LabSettings } from '#optional/lab/rules/lab-settings.ts';
import type { LabState } from './lab-state.ts';
import { getSettingsForResuming } from './run-links.ts';

export function createRunUndo(state: LabState) {
  /** The settings that restore the discarded run, or `null` if there's nothing to undo. */
  const discardedRun = signal<LabSettings | null>(null);
  // While a what-if question is on the board, the learner's work is in the run that it replaced.
  const getOwnRun = (): LabSettings => state.ownRunSettings.peek() ?? getSettingsForResuming(state);

  /** Wraps an action, so that the run is remembered if the action loses any of the learner's work. */
  const makeUndoable =
    <Argument>(action: (argument: Argument) => void) =>
    (argument: Argument): void =>
      batch(() => {
        const before = getOwnRun();
        action(argument);
        const workBefore = listWork(before);
        const workAfter = listWork(getOwnRun());
        if (workBefore.some((work) => !workAfter.some((kept) => isDeepEqual(kept, work)))) discardedRun.value = before;
        // Once there's new work, undoing would discard that instead.
        else if (workAfter.length > workBefore.length) discardedRun.value = null;
      });

  const undoDiscard = (): void => {
    const settings = discardedRun.peek();
    if (settings) state.startRun(settings);
    discardedRun.value = null;
  };

  const canUndoDiscard = computed(() => discardedRun.value !== null && state.activeWhatIf.value === null);
  return { canUndoDiscard, makeUndoable, undoDiscard };
}

/** The learner's work is their own moves and the faults that they've scheduled. The seed reproduces everything else. */
const listWork = ({ position, faults = [] }: LabSettings): readonly unknown[] => [...(position?.made ?? []), ...faults];
