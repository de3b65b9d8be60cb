/** Tracks the notices that the learner has dismissed or completed on this device, so that they aren't shown again. */
import { writeWebStorage, readWebStorage } from './web-storage.ts';

/** `sevenDaysDismissed` is for the warning that the browser deletes progress after seven days without a visit. */
type DismissalKey =
  | 'installDismissed'
  | 'installOfferedAgain'
  | 'reminderDismissed'
  | 'sevenDaysDismissed'
  | 'offlineDismissed';

export const isDismissed = (key: DismissalKey): boolean => readWebStorage('localStorage', key) !== null;

/** If storage is blocked or full, this returns false, and the notice reappears on the next page load. */
export const dismiss = (key: DismissalKey): boolean => writeWebStorage('localStorage', key, 'yes');
