import { writeWebStorage } from './web-storage.ts';

/** Stored instead of the IDs of the course's update notes, which haven't loaded yet when the app starts. */
export const ALL_UPDATE_NOTES = 'all';

/**
 * Marks all of this version's update notes as seen, for a learner who hasn't used an earlier version on this device.
 */
export const skipUpdateNotes = (): void => void writeWebStorage('localStorage', 'seenUpdateNotes', ALL_UPDATE_NOTES);
