import { isRememberedOn, type RememberedSpans } from './remembered-spans.ts';
import type { StudyDay } from './study-day.ts';

export interface GrownCard {
  readonly rememberedSpans: RememberedSpans;
  /** The study day of the first grade since the card was new. */
  readonly introducedDay: StudyDay | null;
  readonly isSuspended: boolean;
}

const WEEK_DAYS = 7;
/** A longer line takes several weeks at a step. */
const MOST_STEPS = 52;

const countRemembered = (cards: readonly GrownCard[], on: StudyDay): number =>
  cards.filter((card) => !card.isSuspended && isRememberedOn(card.rememberedSpans, on)).length;

const firstDayOf = (cards: readonly GrownCard[], today: StudyDay): StudyDay =>
  Math.min(today, ...cards.map(({ introducedDay }) => introducedDay ?? today));

export interface RememberedCount {
  readonly day: StudyDay;
  readonly cards: number;
}

/**
 * The count on the first day of study, and on today's weekday in every week since. It is empty during the first week, and
 * as long as no card was ever counted.
 */
export function rememberedByWeek(cards: readonly GrownCard[], today: StudyDay): readonly RememberedCount[] {
  const firstDay = firstDayOf(cards, today);
  if (today - firstDay < WEEK_DAYS) return [];
  const step = WEEK_DAYS * Math.ceil((today - firstDay) / (WEEK_DAYS * MOST_STEPS));
  const days: StudyDay[] = [];
  for (let day = today; day > firstDay; day -= step) days.unshift(day);
  const counts = [firstDay, ...days].map((day) => ({ day, cards: countRemembered(cards, day) }));
  return counts.some((count) => count.cards > 0) ? counts : [];
}
