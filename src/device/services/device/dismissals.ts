/** What the learner has closed or finished on this device, and does not need to see again. */
import { writeWebStorage, readWebStorage } from './web-storage.ts';

type Dismissable = 'installDismissed' | 'reminderDismissed' | 'sevenDaysDismissed' | 'offlineDismissed';

export const isDismissed = (what: Dismissable): boolean => readWebStorage('localStorage', what) !== null;

/** If storage is denied or full, it returns on the next page. */
export const dismiss = (what: Dismissable): boolean => writeWebStorage('localStorage', what, 'yes');
