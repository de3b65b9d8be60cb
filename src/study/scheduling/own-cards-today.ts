/**
 * Chooses among the learner's own cards, of which an import can bring thousands that are all due. A text is asked once a
 * day, because its cards give each other away, and the course keeps half of the day however many own cards wait.
 */
import { isBuried } from './next-day.ts';
import { isDueOn, type ReviewCard } from './queue.ts';
import type { StudyDay } from './study-day.ts';

interface OwnCards {
  /** The cards that the learner has done something with here. */
  readonly rows: readonly ReviewCard[];
  /** The other cards that have a due day, each with that day. The earliest comes first. */
  readonly imported: Iterable<readonly [string, StudyDay]>;
  readonly textOf: (card: string) => string;
}

const unread = { memory: null, lastDay: null, buriedUntil: null, isSureAndWrong: false, isSuspended: false };

/**
 * The due cards, most urgent first, with at most one of each text. `busyTexts` are the texts that have had their card
 * today or have it among these. An imported backlog only fills the list up to `most`, or else a card that was missed
 * yesterday would wait behind all of it.
 */
export function dueOwnCards(
  { rows, imported, textOf }: OwnCards,
  today: StudyDay,
  most: number,
): { readonly due: readonly ReviewCard[]; readonly busyTexts: ReadonlySet<string> } {
  const met = rows.filter(({ lastDay, buriedUntil }) => lastDay === today || isBuried(buriedUntil, today));
  const busyTexts = new Set(met.map(({ card }) => textOf(card)));
  const due: ReviewCard[] = [];
  const take = (row: ReviewCard): void => {
    if (!busyTexts.has(textOf(row.card))) due.push(row);
    busyTexts.add(textOf(row.card));
  };
  rows
    .filter((row) => isDueOn(row, today))
    .sort((one, other) => (one.dueDay ?? 0) - (other.dueDay ?? 0) || (one.card < other.card ? -1 : 1))
    .forEach(take);
  for (const [card, dueDay] of imported) {
    if (dueDay > today || due.length >= most) break;
    take({ ...unread, card, dueDay });
  }
  return { due, busyTexts };
}

/** All of these count cards. */
interface DayShares {
  readonly wholeDay: number;
  readonly left: number;
  readonly courseDone: number;
  /** The course's cards that are due or may be introduced. */
  readonly courseWaiting: number;
}

/** How many own cards may still be asked today. They get whatever the course does not need of its half. */
export const roomForOwnCards = ({ wholeDay, left, courseDone, courseWaiting }: DayShares): number =>
  Math.max(0, left - Math.min(courseWaiting, Math.max(0, Math.floor(wholeDay / 2) - courseDone)));
