/** Exports the learner's grades as a table for other programs. For backups, see `log-backup.ts`. */
import type { LogEvent, ProgressEvent } from '#study/progress/log/event.ts';
import { isKnownEvent } from '#study/progress/projections/subjects.ts';
import { DAY_MS, toStudyDay, type StudyDay } from '#study/scheduling/study-day.ts';

/**
 * Every grade on a line of its own, including grades that were undone. `given_in` says whether it comes from a review,
 * the recall at the end of a section, a check, or a prediction before a puzzle. Days are written as dates, and times are
 * in UTC.
 */
export function buildReviewLogCsv(events: readonly LogEvent[]): string {
  const known = events.filter(isKnownEvent);
  const undone = new Set(known.flatMap((event) => (event.kind === 'gradeUndone' ? [event.target] : [])));
  const columns = 'event time offset_minutes study_day card revision given_in grade due_day elapsed_ms undone'.split(
    ' ',
  );
  const lines = known.flatMap((event) => {
    const graded = gradeIn(event);
    if (graded === null) return [];
    const day = dateOf(toStudyDay(event));
    const { card, major, during, grade, dueDay, elapsedMs } = graded;
    const time = new Date(event.at).toISOString();
    return [
      [event.id, time, event.offset, day, card, major, during, grade, dateOf(dueDay), elapsedMs, undone.has(event.id)],
    ];
  });
  return [columns, ...lines].map((line) => `${line.map(csvField).join(',')}\r\n`).join('');
}

function gradeIn(event: ProgressEvent) {
  if (event.kind === 'cardGraded') return event;
  if ((event.kind !== 'checkAnswered' && event.kind !== 'puzzlePredicted') || event.outcome === null) return null;
  const during = event.kind === 'checkAnswered' ? 'check' : 'puzzle';
  return { card: event.card, major: event.major, ...event.outcome, during, elapsedMs: '' };
}

const dateOf = (day: StudyDay): string => new Date(day * DAY_MS).toISOString().slice(0, 10);

/**
 * A formula starts with one of these characters, perhaps after spaces and quotes. The last four are the wide forms that
 * Japanese keyboards produce.
 */
const formula = String.raw`[\s"]*[=+\-@＝＋－＠]`;
const formulaAtStart = new RegExp(`^(?:${formula}|[\\t\\r\\n])`);
const formulaInside = new RegExp(`([;,|\\t\\r\\n])(?=${formula})`, 'g');

/**
 * Puts an apostrophe before everything that a spreadsheet would take for a formula, so that it stays text. This is
 * necessary inside a field too. In Germany, for example, Excel splits lines at semicolons, even if there are quotes
 * around the field.
 */
function csvField(value: string | number | boolean): string {
  if (typeof value !== 'string') return String(value);
  const inside = value.replaceAll(formulaInside, "$1'");
  const safe = formulaAtStart.test(value) ? `'${inside}` : inside;
  return /[",\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}
