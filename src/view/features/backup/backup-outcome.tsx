import { formatCount } from '#base/plural.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { ProgressBar } from '#view/ui/charts/progress-bar.tsx';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import { formatDeletedCounts } from './backup-messages.ts';
import type { BackupModel } from './backup-model.ts';
import { OutcomeNotice } from './outcome-notice.tsx';

const loadConflictList = async () => (await import('#view/features/writing/conflict-list.tsx')).ConflictList;

/** How many skipped lines are listed on screen. The learner can save a file that has all of them. */
const MAX_LISTED_LINES = 3;

interface BackupOutcomeProps {
  readonly model: BackupModel;
  readonly onDismiss?: () => void;
}

/**
 * Shows the progress of a running restore, or else the last command's outcome. A restore that added events can be
 * undone here.
 */
export function BackupOutcome({ model, onDismiss }: BackupOutcomeProps) {
  const { outcome, addedIds, leftOut, deletedSince, isBusy } = model.state.value;
  const restoreFraction = model.restoreFraction.value;
  if (restoreFraction !== null) {
    return (
      <div class="stack tight">
        <p>Restoring… Keep this page open until it’s done.</p>
        <ProgressBar value={restoreFraction} label="Restore" />
      </div>
    );
  }
  const actions = (addedIds.length > 0 || leftOut.length > 0 || deletedSince !== null) && (
    <div class="ways">
      {deletedSince && (
        <Button isDisabled={isBusy} onClick={() => void model.bringBack()}>
          Bring back {formatDeletedCounts(deletedSince)}
        </Button>
      )}
      {addedIds.length > 0 && (
        <Button isDisabled={isBusy} onClick={() => void model.undo()}>
          Undo this restore
        </Button>
      )}
      {leftOut.length > 0 && <Button onClick={model.saveSkippedLines}>Save the lines that were left out</Button>}
    </div>
  );
  return (
    <>
      <OutcomeNotice outcome={outcome} actions={actions || undefined} onDismiss={onDismiss}>
        {leftOut.slice(0, MAX_LISTED_LINES).map(({ line, reason }) => (
          <p key={line}>
            Line {line} was left out: {reason}.
          </p>
        ))}
        {leftOut.length > MAX_LISTED_LINES && (
          <p>{formatCount(leftOut.length - MAX_LISTED_LINES, 'more line was', 'more lines were')} left out.</p>
        )}
      </OutcomeNotice>
      {addedIds.length > 0 && <Deferred load={loadConflictList} props={{}} />}
    </>
  );
}
