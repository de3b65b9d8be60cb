/**
 * Remembers which of the course's update notes this device has seen. A note is identified by its own ID, not the app's
 * version, so an author can publish new content without a new app, and reword a note without showing it again.
 */
import { parseJsonOrNull } from '#base/parse-json.ts';
import type { UpdateNote } from '#content/track.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { writeWebStorage, readWebStorage } from '#device/services/browser/web-storage.ts';
import { ALL_UPDATE_NOTES } from '#device/services/browser/skip-update-notes.ts';
import { unseenUpdateNotes } from './unseen-update-notes.ts';

/**
 * Loads the notes and puts the unseen ones in `unseenUpdateNotes`. If no seen IDs are stored, every note is unseen.
 */
export async function loadUpdateNotes(content: ContentService): Promise<void> {
  const file = await content.updateNotes().catch(nullIfUnavailable);
  // The notes are unavailable, so try again at the next startup.
  if (file === null) return;
  const notes = file?.notes ?? [];
  // A new learner gets this marker from `skipUpdateNotes`, before the IDs are known. Replace it with the real IDs.
  if (readWebStorage('localStorage', 'seenUpdateNotes') === ALL_UPDATE_NOTES) saveSeenIds(notes.map(({ id }) => id));
  const seenIds = readSeenIds();
  unseenUpdateNotes.value = notes.filter(({ id }) => !seenIds.includes(id));
}

/** Marks the notes as seen and hides them. If storage is denied or full, they reappear at the next startup. */
export function dismissUpdateNotes(notes: readonly UpdateNote[]): void {
  saveSeenIds([...new Set([...readSeenIds(), ...notes.map(({ id }) => id)])]);
  unseenUpdateNotes.value = [];
}

function readSeenIds(): readonly string[] {
  const ids = parseJsonOrNull(readWebStorage('localStorage', 'seenUpdateNotes'));
  return Array.isArray(ids) ? ids : [];
}

function saveSeenIds(ids: readonly string[]): void {
  writeWebStorage('localStorage', 'seenUpdateNotes', JSON.stringify(ids));
}
