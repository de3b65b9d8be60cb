import { useMemo, useState } from 'preact/hooks';
import { listLabChanges, type LabChange } from '#optional/lab/rules/comparison/lab-changes.ts';
import { compareRuns, type RunComparison } from '#optional/lab/rules/comparison/compare.ts';
import { summariseComparison, comparedRunLabels } from '#optional/lab/rules/comparison/comparison-text.ts';
import { captureOriginalRun, groupNodesByPartition } from '#optional/lab/rules/comparison/original-run.ts';
import type { ComparisonSide } from '#optional/lab/rules/comparison/divergence.ts';
import { getFirstFaultMark, type TimelineMark } from '#optional/lab/rules/comparison/timeline.ts';
import type { LabConfig } from '#optional/lab/rules/lab-config.ts';
import type { StartedRun } from '#optional/lab/rules/start-run.ts';
import { formatVirtualTime } from '#optional/lab/rules/lab-text.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import type { LabModel } from '../lab-model.ts';
import { getLabNarration } from '../narration.tsx';
import { LabChangePicker, PartitionSidePicker } from './change-pickers.tsx';
import { ComparisonPanel } from './comparison-panel.tsx';

interface CompareDialogProps {
  readonly model: LabModel;
  /** The run that's on the board. */
  readonly started: StartedRun;
  readonly onClose: () => void;
}

/** A change that adds servers, while the learner is still choosing which side of the partition each one joins. */
interface PendingChange {
  readonly change: LabChange;
  /** For each new server so far, an existing node on the side that it joins. */
  readonly joins: readonly number[];
}

/** Lets the learner pick one change and see how their run turns out with it. */
export function CompareDialog({ model, started, onClose }: CompareDialogProps) {
  const currentComparison = model.comparison.peek();
  // If the board shows some other run, changes still apply to the learner's own run, which the comparison holds.
  const isOtherRunOnBoard = currentComparison !== null && currentComparison.original.setUp !== started.setUp;
  const original = useMemo(
    () => (isOtherRunOnBoard ? currentComparison.original : captureOriginalRun(started)),
    [started.run],
  );
  const changes = useMemo(() => listLabChanges(original), [original]);
  const [displayedComparison, setDisplayedComparison] = useState<RunComparison | null>(currentComparison);
  const [pendingChange, setPendingChange] = useState<PendingChange | null>(null);

  /**
   * Runs the comparison, unless the learner first has to choose a side for a new server. If the run has no partition,
   * all nodes are on one side, so new servers join node 0.
   */
  const chooseChange = (change: LabChange, joins: readonly number[]): void => {
    const isComplete = joins.length === change.added.length;
    if (!isComplete && groupNodesByPartition(original).length > 1) return setPendingChange({ change, joins });
    setPendingChange(null);
    setDisplayedComparison(compareRuns(original, change, isComplete ? joins : change.added.map(() => 0)));
  };
  const close = (): void => {
    model.closeComparison();
    onClose();
  };
  const watchRun = (comparison: RunComparison, side: ComparisonSide, mark: TimelineMark): void => {
    model.watchComparedRun(comparison, side, mark);
    onClose();
    announce(
      `${comparedRunLabels[side]}, at ${formatVirtualTime(mark.at, comparison.setUp.entry)}. ${getLabNarration(model)}`,
    );
  };
  const showBreakingRun = (comparison: RunComparison, unsafeConfig: LabConfig): void => {
    model.comparison.value = comparison;
    model.showUnsafeRun(unsafeConfig);
    onClose();
    announce('The run that breaks it starts here. Play it, or step through it.');
  };
  const anotherChangeButton = (
    <Button onClick={() => (setDisplayedComparison(null), setPendingChange(null))}>Another change</Button>
  );

  if (displayedComparison) {
    const { side, mark } = summariseComparison(displayedComparison);
    const actions = (
      <>
        {anotherChangeButton}
        <Button
          variant="go"
          onClick={() => watchRun(displayedComparison, side, mark ?? getFirstFaultMark(displayedComparison[side]))}
        >
          {mark ? 'See that moment' : 'Watch it'}
        </Button>
      </>
    );
    return (
      <Dialog title={DIALOG_TITLE} isOpen onClose={close} actions={actions}>
        <ComparisonPanel
          comparison={displayedComparison}
          onOpen={(...sideAndMark) => watchRun(displayedComparison, ...sideAndMark)}
          onShowUnsafeRun={(unsafeConfig) => showBreakingRun(displayedComparison, unsafeConfig)}
        />
      </Dialog>
    );
  }
  return (
    <Dialog title={DIALOG_TITLE} isOpen onClose={close} actions={pendingChange ? anotherChangeButton : undefined}>
      {pendingChange ? (
        <PartitionSidePicker
          original={original}
          newNodeName={pendingChange.change.added[pendingChange.joins.length] ?? ''}
          onChoose={(node) => chooseChange(pendingChange.change, [...pendingChange.joins, node])}
        />
      ) : (
        <LabChangePicker
          {...{ original, changes, isOtherRunOnBoard }}
          onChoose={(change) => chooseChange(change, [])}
        />
      )}
    </Dialog>
  );
}

const DIALOG_TITLE = 'Compare with one change';
