/**
 * Keeps what Today will show on the coming days in `localStorage`, from where `public/boot.js` puts it into the first
 * paint. It is true only for the log that it was made from, so every change of the log has to forget it.
 */
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { writeWebStorage, readWebStorage } from './web-storage.ts';

/** The HTML for each element of Today that has the attribute `data-remembered`. */
export type RememberedDay = Readonly<Record<'week' | 'steps', string>>;

interface RememberedDays {
  /** The address of the start script, because another version may have other styles, rules or cards. */
  readonly app: string | undefined;
  /** The time zone, as in an `Instant`. */
  readonly offset: number;
  readonly days: Readonly<Record<StudyDay, RememberedDay>>;
}

/** If storage is denied or full, the next start shows Today only when it has read the log. */
export function saveRememberedDays(days: RememberedDays): void {
  if (!writeWebStorage('localStorage', 'rememberedDays', JSON.stringify(days))) clearRememberedDays();
}

export const clearRememberedDays = (): void => void writeWebStorage('localStorage', 'rememberedDays', null);

export const hasRememberedDays = (): boolean => readWebStorage('localStorage', 'rememberedDays') !== null;
