import { useState } from 'preact/hooks';
import type { BackupModel } from '#features/backup/backup-model.ts';
import { entries } from '#features/backup/backup-words.ts';
import { OutcomeNotice } from '#features/backup/outcome-notice.tsx';
import { useServices } from '#services/services.ts';
import { Button } from '#ui/controls/button.tsx';
import { Dialog } from '#ui/controls/dialog.tsx';
import type { KeepingModel } from './keeping-model.ts';
import styles from './settings-screen.module.css';

interface DeleteEverythingProps {
  readonly model: KeepingModel;
  readonly backup: BackupModel;
  readonly events: number;
}

/** Deletes everything in two steps, and offers a backup between them. */
export function DeleteEverything({ model, backup, events }: DeleteEverythingProps) {
  const { sync } = useServices();
  const [isOpen, setOpen] = useState(false);
  const [withCopies, setWithCopies] = useState(false);
  const { deleted, isBusy } = model.state.value;
  const ask = () => {
    model.forgetDeletion();
    backup.forgetOutcome();
    setWithCopies(false);
    setOpen(true);
  };
  const remove = async () => {
    await model.deleteEverything(withCopies);
    backup.forgetOutcome();
    setOpen(false);
    await backup.loadCopies();
  };
  return (
    <>
      <OutcomeNotice outcome={deleted} />
      <div class={styles.danger}>
        <Button onClick={ask}>Delete everything…</Button>
      </div>
      <Dialog
        title="Delete everything?"
        isOpen={isOpen}
        onClose={() => setOpen(false)}
        actions={
          <>
            <Button isOff={isBusy} onClick={() => void backup.save()}>
              Save a backup first
            </Button>
            <div class={styles.danger}>
              <Button isOff={isBusy} onClick={() => void remove()}>
                Delete everything
              </Button>
            </div>
          </>
        }
      >
        <p>This deletes {entries(events)} from this device:</p>
        <ul class={styles.goes}>
          <li>what you have read, and where you left off</li>
          <li>your review history, and which cards you reworded or put away</li>
          <li>your check results and confidence ratings</li>
          <li>design reviews</li>
          <li>settings</li>
        </ul>
        <p class="quiet">This does not affect the course, your backup files or your other devices.</p>
        {sync.isOn() && (
          <p>
            It also switches sync off on this device. The copies in your storage and on your other devices remain, and
            you need your code to join again.
          </p>
        )}
        <label class={styles.switch}>
          <span>
            Delete the copies too
            <span class={`quiet ${styles.under}`}>
              Otherwise Quorum keeps a last copy under Backup, in case you change your mind.
            </span>
          </span>
          <input
            type="checkbox"
            role="switch"
            checked={withCopies}
            onChange={(event) => setWithCopies(event.currentTarget.checked)}
          />
        </label>
        <OutcomeNotice outcome={backup.state.value.outcome} />
      </Dialog>
    </>
  );
}
