import { useMemo, useState } from 'preact/hooks';
import { changesOf, type Change } from '#simulation/lab/comparison/lab-changes.ts';
import { compare, type Comparison } from '#simulation/lab/comparison/compare.ts';
import { findingOf, runNames } from '#simulation/lab/comparison/comparison-text.ts';
import { originalOf, nodeGroupsOf } from '#simulation/lab/comparison/original-run.ts';
import type { Side } from '#simulation/lab/comparison/divergence.ts';
import { firstFaultOf, type Mark } from '#simulation/lab/comparison/timeline.ts';
import type { LabSetUp } from '#simulation/lab/lab-config.ts';
import type { StartedRun } from '#simulation/lab/start-run.ts';
import { timeText } from '#simulation/lab/lab-text.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import type { LabModel } from '../lab-model.ts';
import { narrationOf } from '../narration.tsx';
import { ChangeList, SideQuestion } from './change-pickers.tsx';
import { ComparisonPart } from './comparison-panel.tsx';

interface AgainDialogProps {
  readonly model: LabModel;
  readonly started: StartedRun;
  readonly onClose: () => void;
}

/** A change whose new servers do not all have their side yet. */
interface Pending {
  readonly change: Change;
  readonly joins: readonly number[];
}

/** The reader picks one change, and sees what becomes of their run with it. */
export function AgainDialog({ model, started, onClose }: AgainDialogProps) {
  const onBoard = model.comparison.peek();
  const isOtherOnBoard = onBoard !== null && onBoard.original.setUp !== started.setUp;
  const original = useMemo(() => (isOtherOnBoard ? onBoard.original : originalOf(started)), [started.run]);
  const changes = useMemo(() => changesOf(original), [original]);
  const [shown, setShown] = useState<Comparison | null>(onBoard);
  const [pending, setPending] = useState<Pending | null>(null);

  const choose = (change: Change, joins: readonly number[]): void => {
    const isComplete = joins.length === change.added.length;
    if (!isComplete && nodeGroupsOf(original).length > 1) return setPending({ change, joins });
    setPending(null);
    setShown(compare(original, change, isComplete ? joins : change.added.map(() => 0)));
  };
  const close = (): void => {
    model.closeComparison();
    onClose();
  };
  const watch = (comparison: Comparison, side: Side, mark: Mark): void => {
    model.watch(comparison, side, mark);
    onClose();
    announce(`${runNames[side]}, at ${timeText(mark.at, comparison.setUp.entry)}. ${narrationOf(model)}`);
  };
  const showBreakingRun = (comparison: Comparison, unsafe: LabSetUp): void => {
    model.comparison.value = comparison;
    model.showUnsafeRun(unsafe);
    onClose();
    announce('The run that breaks it starts here. Play it, or step through it.');
  };
  const another = <Button onClick={() => (setShown(null), setPending(null))}>Another change</Button>;

  if (shown) {
    const { side, mark } = findingOf(shown);
    const actions = (
      <>
        {another}
        <Button variant="go" onClick={() => watch(shown, side, mark ?? firstFaultOf(shown[side]))}>
          {mark ? 'See that moment' : 'Watch it'}
        </Button>
      </>
    );
    return (
      <Dialog title={TITLE} isOpen onClose={close} actions={actions}>
        <ComparisonPart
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
        <SideQuestion
          original={original}
          newcomer={pending.change.added[pending.joins.length] ?? ''}
          onChoose={(node) => choose(pending.change, [...pending.joins, node])}
        />
      ) : (
        <ChangeList {...{ original, changes, isOtherOnBoard }} onChoose={(change) => choose(change, [])} />
      )}
    </Dialog>
  );
}

const TITLE = 'Compare with one change';
