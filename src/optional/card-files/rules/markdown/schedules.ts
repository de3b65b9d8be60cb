/**
 * Parses the review schedules that Obsidian's Spaced Repetition plug-in stores in comments, and Logseq in properties.
 */
import type { ImportedMemory } from '#study/scheduling/imported-memory.ts';
import { DAY_MS, type Instant, toStudyDay } from '#study/scheduling/study-day.ts';
import { toImportedMemory } from '../external-schedule.ts';
import type { MarkdownBlock } from './block.ts';

/** The plug-in gives this due date to a new card whose siblings already have schedules. */
const NEW_CARD_DATE = '2000-01-01';

/** Converts an ISO 8601 date or timestamp to a study day. Returns `NaN` for any other text. */
function parseStudyDay(text: string, { offset }: Instant): number {
  // oxlint-disable-next-line no-restricted-globals -- This converts a given date and does not read the clock.
  const time = /^\d{4}-\d\d-\d\d(?:T[\d:.]+(?:Z|[+-][\d:]+))?$/.test(text) ? Date.parse(text) : Number.NaN;
  return text.includes('T') ? toStudyDay({ at: time, offset }) : time / DAY_MS;
}

/**
 * Returns one entry per sibling card, with `null` for a new card. Returns `null` instead of a list if the comment isn't
 * a schedule that we can parse.
 */
export function parseObsidianSchedules(comment: string, now: Instant): readonly (ImportedMemory | null)[] | null {
  if (!comment.startsWith('SR:')) return null;
  const memories = comment
    .replace(/^SR:!?/, '')
    .split('!')
    .map((entry) => {
      // An entry is `due,interval,ease`, or `fsrs,due,interval,stability,difficulty,state,…,lastReview`.
      const values = entry.trim().split(',');
      if (values[0] === NEW_CARD_DATE) return null;
      const isFsrs = values[0] === 'fsrs';
      const [due = '', interval, easeOrStability, difficulty, state] = values.slice(Number(isFsrs));
      // FSRS state 0 is a new card.
      if (isFsrs && state === '0') return null;
      const dueDay = parseStudyDay(due, now);
      const intervalDays = Number(interval);
      const lastReviewDay = isFsrs ? parseStudyDay(values.at(-1) ?? '', now) : Number.NaN;
      const schedulerParameters = isFsrs
        ? { ease: 0, stability: Number(easeOrStability), difficulty: Number(difficulty) }
        : { ease: Number(easeOrStability) / 100 };
      // `undefined` marks an invalid entry, which makes the whole comment invalid. `null` is a new card.
      if (![dueDay, intervalDays, ...Object.values(schedulerParameters)].every(Number.isFinite)) return undefined;
      return toImportedMemory(
        { dueDay, intervalDays, lastDay: lastReviewDay || dueDay - intervalDays, ...schedulerParameters },
        toStudyDay(now),
      );
    });
  return memories.includes(undefined) ? null : memories.map((memory) => memory ?? null);
}

/** Returns `null` if the card has no due date, and `undefined` if its due date can't be parsed. */
export function parseLogseqSchedule(blocks: readonly MarkdownBlock[], now: Instant): ImportedMemory | null | undefined {
  const getProperty = (name: string): string =>
    blocks
      .find(({ maskedText }) => maskedText.includes(`card-${name}:: `))
      ?.maskedText.split(':: ')[1]
      ?.trim() ?? '';
  const due = getProperty('next-schedule');
  if (due === '' || due === 'nil') return null;
  const dueDay = parseStudyDay(due, now);
  const intervalDays = Math.max(1, Number(getProperty('last-interval')) || 1);
  if (Number.isNaN(dueDay)) return undefined;
  const lastDay = parseStudyDay(getProperty('last-reviewed'), now) || dueDay - intervalDays;
  return toImportedMemory(
    { dueDay, lastDay, intervalDays, ease: Number(getProperty('ease-factor')) || 0 },
    toStudyDay(now),
  );
}
