/**
 * Decides when text that's being typed goes into the log. A browser can take a minute to write `localStorage` to disk,
 * so only the log is safe from a kill. But every save logs the whole text again, so saves have to be rationed.
 */

const PAUSE_MS = 1000;
/** Someone who doesn't pause gets a save after this long. */
const MAX_UNSAVED_MS = 15_000;
/** While the learner keeps typing, autosaves add at most this much to the log, so a longer text is saved less often. */
const MAX_CHARACTERS_PER_SECOND = 50;
/** Someone who has stopped for this long gets a save, however long the text is. */
const LONG_PAUSE_MS = 10_000;
/** The approximate length of a `textsWritten` event without its texts. */
const EVENT_CHARACTERS = 350;

/** All times are in ms, on one monotonic clock. */
export interface TypingTimes {
  /** The first and the latest of the keystrokes that aren't in the log. */
  readonly firstKeyMs: number;
  readonly lastKeyMs: number;
  /** `null` before the editor's first autosave. */
  readonly lastSave: { readonly atMs: number; readonly textCharacters: number } | null;
}

/** Returns when to save, unless another keystroke comes first. */
export function getAutosaveTime({ firstKeyMs, lastKeyMs, lastSave }: TypingTimes): number {
  const wantedMs = Math.min(lastKeyMs + PAUSE_MS, firstKeyMs + MAX_UNSAVED_MS);
  if (lastSave === null) return wantedMs;
  const gapMs = (1000 * (EVENT_CHARACTERS + lastSave.textCharacters)) / MAX_CHARACTERS_PER_SECOND;
  return Math.min(Math.max(wantedMs, lastSave.atMs + gapMs), lastKeyMs + LONG_PAUSE_MS);
}
