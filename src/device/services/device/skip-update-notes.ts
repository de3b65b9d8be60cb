import { writeWebStorage } from './web-storage.ts';

/** Stored in place of the ids of the course's update notes, which aren't loaded yet when the app starts. */
export const ALL_UPDATE_NOTES = 'all';

/** Marks every update note of this version as seen, for a learner who hasn't used an earlier one on this device. */
export const skipUpdateNotes = (): void => void writeWebStorage('localStorage', 'seenUpdateNotes', ALL_UPDATE_NOTES);
