/** Counts the cards that the learner remembers, today and on each earlier day, from the spans on the cards' rows. */
import { type Collection, isCardRowCurrent } from '#study/planner/collection.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import { REMEMBERED_HISTORY_DAYS, endSpans } from '#study/scheduling/remembered-spans.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';

/** The remembered, forgotten and unseen cards add up to `cardCount`. Suspended cards are left out of everything. */
export interface RememberedCards {
  readonly cardCount: number;
  readonly rememberedCount: number;
  /** The cards whose latest first answer was wrong, or that are over two weeks overdue. */
  readonly forgottenCount: number;
  /** The cards that have no answer, including those that were imported with a schedule. */
  readonly unseenCount: number;
  /** Each day's remembered count, from the day before the first that has any until today. It's empty if none has. */
  readonly history: readonly number[];
}

/** Counts the course's main cards, and the optional ones that the learner has started. */
export function countRememberedCourseCards(collection: Collection): RememberedCards {
  const { deck, rows, today } = collection;
  const countedRows = deck.cards
    .filter(({ id }) => !rows.get(id)?.isSuspended)
    .flatMap(({ id, isDeeper }) => {
      const row = rows.get(id);
      if (row && isCardRowCurrent(collection, row)) return [row];
      return isDeeper ? [] : [undefined];
    });
  return countRememberedCards(countedRows, today);
}

export function countRememberedOwnCards({ ownCardIds, rows, studyRows, today }: Collection): RememberedCards {
  const suspendedByImport = studyRows.ownDeck?.imported?.suspended;
  const countedRows = ownCardIds
    .filter((id) => !(rows.get(id)?.isSuspended ?? suspendedByImport?.has(id)))
    .map((id) => rows.get(id));
  return countRememberedCards(countedRows, today);
}

/** `rows` has an entry for each card, which is `undefined` if the card has no row. */
function countRememberedCards(rows: readonly (CardRow | undefined)[], today: StudyDay): RememberedCards {
  const storedRows = rows.filter((row) => row !== undefined);
  const seenCount = storedRows.filter(({ reps }) => reps > 0).length;
  const counts = countByDay(storedRows, today);
  const firstIndex = counts.findIndex((count) => count > 0);
  const rememberedCount = counts.at(-1) ?? 0;
  return {
    cardCount: rows.length,
    rememberedCount,
    forgottenCount: seenCount - rememberedCount,
    unseenCount: rows.length - seenCount,
    history: firstIndex < 0 ? [] : counts.slice(Math.max(0, firstIndex - 1)),
  };
}

function countByDay(rows: readonly CardRow[], today: StudyDay): readonly number[] {
  const firstDay = today - REMEMBERED_HISTORY_DAYS + 1;
  const changesByDay = new Map<StudyDay, number>();
  for (const { rememberedSpans, reps } of rows) {
    // A wrong clock can date a reset in the future.
    const spans = reps > 0 ? rememberedSpans : endSpans(rememberedSpans, today);
    for (const [index, boundary] of spans.entries()) {
      const day = Math.max(firstDay, boundary);
      changesByDay.set(day, (changesByDay.get(day) ?? 0) + (index % 2 === 0 ? 1 : -1));
    }
  }
  let count = 0;
  return Array.from({ length: REMEMBERED_HISTORY_DAYS }, (_, index) => {
    count += changesByDay.get(firstDay + index) ?? 0;
    return count;
  });
}
