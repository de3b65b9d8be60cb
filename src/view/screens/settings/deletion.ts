/** Runs "Delete everything", and builds the message that reports the result. */
import { deleteAllData } from '#device/services/deletion/delete-all-data.ts';
import type { Services } from '#device/services/services.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import type { CommandOutcome } from '#view/features/backup/outcome-notice.tsx';
import { shortcutsEnabled } from '#view/ui/controls/shortcuts-enabled.ts';

const DELETED_MESSAGE = 'Everything has been deleted from this device.';
const SYNC_OFF_NOTE = ' Sync is off here, and whatever was synced remains in your storage and on your other devices.';
const PARTLY_DELETED_MESSAGE =
  'Your progress has been deleted, but some images or automatic copies are still here. Try again.';

/** Calls `onDeleted` if the learner's progress is gone, so that the screen can drop what it has in memory. */
export async function deleteEverything(services: Services, onDeleted?: () => void): Promise<CommandOutcome> {
  const syncNote = services.sync.isOn() ? SYNC_OFF_NOTE : '';
  const result = await deleteAllData(services);
  if (!result.ok) return { isSuccess: false, message: `Nothing was deleted, because ${describeCause(result.error)}` };
  shortcutsEnabled.value = true;
  onDeleted?.();
  const { isComplete } = result.value;
  return { isSuccess: isComplete, message: (isComplete ? DELETED_MESSAGE : PARTLY_DELETED_MESSAGE) + syncNote };
}

function describeCause(error: StorageError): string {
  switch (error.kind) {
    case 'blocked':
      return 'the browser is taking too long to open your progress. Close any other Quorum tabs and try again.';
    case 'newer':
      return 'your progress was written by a newer version of Quorum. Reload to get that version, then try again.';
    case 'quota':
    case 'update-needs-space':
      return 'this device is out of space. Free up some space, then try again.';
    case 'denied':
      return 'this browser doesn’t let Quorum use its storage.';
    case 'lost':
      return 'the connection to this device’s storage was lost. Try again.';
    case 'interrupted':
      return 'the deletion was interrupted when you left the page. If you still want it, try again.';
    case 'unknown':
      return `something went wrong: ${error.message}. Try again.`;
  }
}
