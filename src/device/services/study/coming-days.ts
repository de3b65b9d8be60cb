/**
 * Plays the coming reviews through with the queue and the reducers of the log. A day brings exactly these cards if the
 * learner answers every card before it with Good, and does nothing else.
 */
import { majorOf } from '#content/revision.ts';
import { cardProjection } from '#progress/projections/card-projection.ts';
import { dayProjection } from '#progress/projections/day-projection.ts';
import type { CardRow } from '#progress/projections/rows.ts';
import { fsrs } from '#scheduling/fsrs.ts';
import { correctedRetention } from '#scheduling/own-forgetting.ts';
import { dayStartMs, type StudyDay } from '#scheduling/study-day.ts';
import { BALANCED_DAYS, cardGraded, withDueDays } from './grading.ts';
import { askedCards } from './planned-day.ts';
import type { ProgressStore } from './progress-service.ts';
import type { StudyRows } from './study-rows.ts';
import { queueOfDay, type TodaysQueue } from './todays-queue.ts';

export interface ComingDay {
  readonly day: StudyDay;
  readonly cards: number;
}

/** How many cards each of the next `length` days asks, starting with what is left of today. */
export async function comingDays(
  progress: ProgressStore,
  first: TodaysQueue,
  length: number,
): Promise<readonly ComingDay[]> {
  const days: ComingDay[] = [];
  let { studyRows } = first;
  for (let day = first.today; day < first.today + length; day++) {
    const queue = queueOfDay(first.deck, studyRows, day);
    const review = { ...queue, entries: askedCards(queue) };
    days.push({ day, cards: review.entries.length });
    if (review.entries.length > 0) studyRows = afterReview(review, await readImportedRows(progress, review));
  }
  return days;
}

/** The queue has not read the memory of a card that only an import has touched. */
async function readImportedRows(
  progress: ProgressStore,
  { entries, rows }: TodaysQueue,
): Promise<ReadonlyMap<string, CardRow>> {
  const unread = entries.filter(({ card, isNew }) => !isNew && !rows.has(card));
  const read = await Promise.all(unread.map(({ card }) => progress.row('card', card)));
  return new Map(read.flatMap((row) => (row.ok && row.value ? [[row.value.card, row.value] as const] : [])));
}

function afterReview(queue: TodaysQueue, imported: ReadonlyMap<string, CardRow>): StudyRows {
  const { studyRows, entries, cards, settings, today, forgetting } = queue;
  const rows = new Map(studyRows.cardRows.map((row) => [row.card, row]));
  const dueCounts = new Map<StudyDay, number>();
  const count = (row: CardRow | undefined, change: number): void => {
    if (!row || row.isOnlyImported || row.dueDay === null || row.dueDay > today + BALANCED_DAYS) return;
    dueCounts.set(row.dueDay, (dueCounts.get(row.dueDay) ?? 0) + change);
  };
  for (const row of rows.values()) count(row, 1);
  const head = { id: '', device: '', seq: 0, tick: 0, at: dayStartMs(today, 0), offset: 0 };
  const retention = correctedRetention(settings.retention, forgetting);
  let done = studyRows.days.find(({ day }) => day === today) ?? dayProjection.initial(String(today));
  for (const { card } of entries) {
    const row = rows.get(card) ?? imported.get(card) ?? cardProjection.initial(card);
    const major = majorOf(cards.get(card) ?? {});
    const preview = withDueDays({ card, major, row, today, retention, rhythm: settings }, dueCounts);
    const event = { ...head, ...cardGraded(preview, 'good', 'review', 0) };
    const graded = cardProjection.on.cardGraded?.(row, event, fsrs) ?? row;
    done = dayProjection.on.cardGraded?.(done, event, fsrs) ?? done;
    count(row, -1);
    count(graded, 1);
    rows.set(card, graded);
  }
  return {
    ...studyRows,
    cardRows: [...rows.values()],
    days: [...studyRows.days.filter(({ day }) => day !== today), done],
  };
}
