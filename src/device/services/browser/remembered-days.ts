/**
 * Caches Today's HTML for the next few days in `localStorage`, so that `public/boot.js` can include it in the first
 * paint. It's only valid for the log it was rendered from, so every change to the log has to clear it.
 */
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { writeWebStorage, readWebStorage } from './web-storage.ts';

/** The HTML for each element on Today that has a `data-remembered` attribute. */
export type RememberedDay = Readonly<Record<'week' | 'steps', string>>;

interface RememberedDays {
  /**
   * The start script's URL. It identifies the app version, as another version may have different styles, rules or
   * cards.
   */
  readonly app: string | undefined;
  /** The time zone's offset from UTC in minutes, as in `Instant`. */
  readonly offset: number;
  readonly days: Readonly<Record<StudyDay, RememberedDay>>;
}

/** If storage is blocked or full, nothing is cached, so the next start has to read the log before it can show Today. */
export function saveRememberedDays(days: RememberedDays): void {
  if (!writeWebStorage('localStorage', 'rememberedDays', JSON.stringify(days))) clearRememberedDays();
}

export const clearRememberedDays = (): void => void writeWebStorage('localStorage', 'rememberedDays', null);

export const hasRememberedDays = (): boolean => readWebStorage('localStorage', 'rememberedDays') !== null;
