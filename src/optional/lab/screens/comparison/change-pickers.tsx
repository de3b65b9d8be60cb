/** The choices that the learner makes before a comparison. */
import { useId } from 'preact/hooks';
import type { LabChange } from '#optional/lab/rules/comparison/lab-changes.ts';
import { formatNodeList } from '#optional/lab/rules/comparison/comparison-text.ts';
import { groupNodesByPartition, type OriginalRun } from '#optional/lab/rules/comparison/original-run.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { useFocus } from '#view/ui/layout/focus.ts';
import styles from '../lab-screen.module.css';

interface LabChangePickerProps {
  readonly original: OriginalRun;
  readonly changes: readonly LabChange[];
  /** Whether the board is showing a run other than the learner's own, such as a comparison's changed run. */
  readonly isOtherRunOnBoard: boolean;
  readonly onChoose: (change: LabChange) => void;
}

/**
 * Lists the possible changes by group. Switches (on/off changes) come first or, if there are none, numeric changes do.
 */
export function LabChangePicker({ original, changes, isOtherRunOnBoard, onChoose }: LabChangePickerProps) {
  const id = useId();
  const introRef = useFocus<HTMLParagraphElement>();
  const hasGroup = (group: LabChange['group']): boolean => changes.some((change) => change.group === group);
  const renderGroup = (group: LabChange['group']) => (
    <div class={styles.choices}>
      {changes
        .filter((change) => change.group === group)
        .map((change) => (
          <div key={change.id}>
            <Button describedBy={change.note && `${id}${change.id}`} onClick={() => onChoose(change)}>
              {change.name}
            </Button>
            {change.note && <p id={`${id}${change.id}`}>{change.note}</p>}
          </div>
        ))}
    </div>
  );
  return (
    <>
      <p ref={introRef}>
        {original.faults.length === 0 && original.manualMoves.length === 0
          ? 'Pick one change to replay your run with. There haven’t been any faults yet, so you’ll see its effect on a healthy cluster.'
          : 'Pick one change to replay your run with. Your faults and moves happen at the same times, and messages and timers that occur in both runs keep their delays, unless you change those.'}
        {isOtherRunOnBoard && ' The change applies to your own run, not the one on screen.'}
      </p>
      {hasGroup('switch') ? renderGroup('switch') : renderGroup('number')}
      {hasGroup('switch') && hasGroup('number') && (
        <Disclosure summary="Change a number">{renderGroup('number')}</Disclosure>
      )}
      {hasGroup('rule') && <Disclosure summary="Break a rule">{renderGroup('rule')}</Disclosure>}
    </>
  );
}

interface PartitionSidePickerProps {
  readonly original: OriginalRun;
  /** The name of the node that the change adds. */
  readonly newNodeName: string;
  /** Called with one of the nodes on the chosen side. */
  readonly onChoose: (node: number) => void;
}

export function PartitionSidePicker({ original, newNodeName, onChoose }: PartitionSidePickerProps) {
  const questionRef = useFocus<HTMLParagraphElement>(newNodeName);
  return (
    <>
      <p key={newNodeName} ref={questionRef}>
        <b>Which side does {newNodeName} join?</b> It loses and regains the same links as the nodes on that side.
      </p>
      <div class={styles.choices}>
        {groupNodesByPartition(original).map((side) => (
          <Button key={`${newNodeName} ${side[0]}`} onClick={() => onChoose(side[0] ?? 0)}>
            {newNodeName} joins {formatNodeList(original.setUp, side)}
          </Button>
        ))}
      </div>
    </>
  );
}
