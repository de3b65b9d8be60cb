import { useMemo, useState } from 'preact/hooks';
import { listLabChanges, type LabChange } from '#simulation/lab/comparison/lab-changes.ts';
import { compareRuns, type RunComparison } from '#simulation/lab/comparison/compare.ts';
import { summariseComparison, comparedRunLabels } from '#simulation/lab/comparison/comparison-text.ts';
import { captureOriginalRun, groupNodesByPartition } from '#simulation/lab/comparison/original-run.ts';
import type { ComparisonSide } from '#simulation/lab/comparison/divergence.ts';
import { getFirstFaultMark, type TimelineMark } from '#simulation/lab/comparison/timeline.ts';
import type { LabConfig } from '#simulation/lab/lab-config.ts';
import type { StartedRun } from '#simulation/lab/start-run.ts';
import { formatVirtualTime } from '#simulation/lab/lab-text.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import type { LabModel } from '../lab-model.ts';
import { getLabNarration } from '../narration.tsx';
import { LabChangePicker, PartitionSidePicker } from './change-pickers.tsx';
import { ComparisonPanel } from './comparison-panel.tsx';

interface AgainDialogProps {
  readonly model: LabModel;
  readonly started: StartedRun;
  readonly onClose: () => void;
}

/** A change whose new servers do not all have their side yet. */
interface Pending {
  readonly change: LabChange;
  readonly joins: readonly number[];
}

/** The reader picks one change, and sees what becomes of their run with it. */
export function CompareDialog({ model, started, onClose }: AgainDialogProps) {
  const onBoard = model.comparison.peek();
  const isOtherOnBoard = onBoard !== null && onBoard.original.setUp !== started.setUp;
  const original = useMemo(() => (isOtherOnBoard ? onBoard.original : captureOriginalRun(started)), [started.run]);
  const changes = useMemo(() => listLabChanges(original), [original]);
  const [shown, setShown] = useState<RunComparison | null>(onBoard);
  const [pending, setPending] = useState<Pending | null>(null);

  const choose = (change: LabChange, joins: readonly number[]): void => {
    const isComplete = joins.length === change.added.length;
    if (!isComplete && groupNodesByPartition(original).length > 1) return setPending({ change, joins });
    setPending(null);
    setShown(compareRuns(original, change, isComplete ? joins : change.added.map(() => 0)));
  };
  const close = (): void => {
    model.closeComparison();
    onClose();
  };
  const watch = (comparison: RunComparison, side: ComparisonSide, mark: TimelineMark): void => {
    model.watch(comparison, side, mark);
    onClose();
    announce(
      `${comparedRunLabels[side]}, at ${formatVirtualTime(mark.at, comparison.setUp.entry)}. ${getLabNarration(model)}`,
    );
  };
  const showBreakingRun = (comparison: RunComparison, unsafe: LabConfig): void => {
    model.comparison.value = comparison;
    model.showUnsafeRun(unsafe);
    onClose();
    announce('The run that breaks it starts here. Play it, or step through it.');
  };
  const another = <Button onClick={() => (setShown(null), setPending(null))}>Another change</Button>;

  if (shown) {
    const { side, mark } = summariseComparison(shown);
    const actions = (
      <>
        {another}
        <Button variant="go" onClick={() => watch(shown, side, mark ?? getFirstFaultMark(shown[side]))}>
          {mark ? 'See that moment' : 'Watch it'}
        </Button>
      </>
    );
    return (
      <Dialog title={TITLE} isOpen onClose={close} actions={actions}>
        <ComparisonPanel
          comparison={shown}
          onOpen={(...moment) => watch(shown, ...moment)}
          onBreakingRun={(unsafe) => showBreakingRun(shown, unsafe)}
        />
      </Dialog>
    );
  }
  return (
    <Dialog title={TITLE} isOpen onClose={close} actions={pending ? another : undefined}>
      {pending ? (
        <PartitionSidePicker
          original={original}
          newcomer={pending.change.added[pending.joins.length] ?? ''}
          onChoose={(node) => choose(pending.change, [...pending.joins, node])}
        />
      ) : (
        <LabChangePicker {...{ original, changes, isOtherOnBoard }} onChoose={(change) => choose(change, [])} />
      )}
    </Dialog>
  );
}

const TITLE = 'Compare with one change';
