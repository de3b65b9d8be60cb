/** Reads the schedules that Obsidian's plug-in keeps in comments, and Logseq in properties. */
import type { ImportedMemory } from '#study/scheduling/imported-memory.ts';
import { DAY_MS, type Instant, toStudyDay } from '#study/scheduling/study-day.ts';
import { toImportedMemory } from '../external-schedule.ts';
import type { MarkdownBlock } from './block.ts';

/** The plug-in gives this date to a card that is new while others of its text are not. */
const NEW_CARD = '2000-01-01';

/** `NaN` for anything but a date or a time in ISO's form. */
function dayOf(text: string, { offset }: Instant): number {
  // oxlint-disable-next-line no-restricted-globals -- This converts a given date and does not read the clock.
  const at = /^\d{4}-\d\d-\d\d(?:T[\d:.]+(?:Z|[+-][\d:]+))?$/.test(text) ? Date.parse(text) : Number.NaN;
  return text.includes('T') ? toStudyDay({ at, offset }) : at / DAY_MS;
}

/**
 * One memory for each card of a text, which is `null` for a new card. Returns `null` if the comment is no schedule that we
 * can read.
 */
export function parseObsidianSchedules(comment: string, now: Instant): readonly (ImportedMemory | null)[] | null {
  if (!comment.startsWith('SR:')) return null;
  const memories = comment
    .replace(/^SR:!?/, '')
    .split('!')
    .map((entry) => {
      const values = entry.trim().split(',');
      if (values[0] === NEW_CARD) return null;
      const hasFsrs = values[0] === 'fsrs';
      const [due = '', interval, third, fourth, state] = values.slice(Number(hasFsrs));
      if (hasFsrs && state === '0') return null;
      const dueDay = dayOf(due, now);
      const intervalDays = Number(interval);
      const reviewed = hasFsrs ? dayOf(values.at(-1) ?? '', now) : Number.NaN;
      const strength = hasFsrs
        ? { ease: 0, stability: Number(third), difficulty: Number(fourth) }
        : { ease: Number(third) / 100 };
      if (![dueDay, intervalDays, ...Object.values(strength)].every(Number.isFinite)) return undefined;
      return toImportedMemory(
        { dueDay, intervalDays, lastDay: reviewed || dueDay - intervalDays, ...strength },
        toStudyDay(now),
      );
    });
  return memories.includes(undefined) ? null : memories.map((memory) => memory ?? null);
}

/** `null` for a card that is new, and `undefined` if its properties cannot be read. */
export function parseLogseqSchedule(blocks: readonly MarkdownBlock[], now: Instant): ImportedMemory | null | undefined {
  const valueOf = (name: string): string =>
    blocks
      .find(({ maskedText }) => maskedText.includes(`card-${name}:: `))
      ?.maskedText.split(':: ')[1]
      ?.trim() ?? '';
  const due = valueOf('next-schedule');
  if (due === '' || due === 'nil') return null;
  const dueDay = dayOf(due, now);
  const intervalDays = Math.max(1, Number(valueOf('last-interval')) || 1);
  if (Number.isNaN(dueDay)) return undefined;
  const lastDay = dayOf(valueOf('last-reviewed'), now) || dueDay - intervalDays;
  return toImportedMemory(
    { dueDay, lastDay, intervalDays, ease: Number(valueOf('ease-factor')) || 0 },
    toStudyDay(now),
  );
}
