/** A card in the forecast, with a rough stand-in for the scheduler, which Today's first paint can't load. */
import type { CardRow } from '#study/progress/projections/rows.ts';
import { getDaysUntilRecall, recallProbability } from '#study/scheduling/forgetting-curve.ts';
import type { MemoryState } from '#study/scheduling/memory.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';

export interface ForecastCard {
  /** `null` while the card is new. */
  memory: MemoryState | null;
  lastDay: StudyDay;
  dueDay: StudyDay;
  /** Each answer adds its chance of a miss, and reaching 1 is a miss. That's steadier than missing cards at random. */
  missDebt: number;
  /** Whether it counts towards mastery. */
  isLearned: boolean;
}

const FIRST_MISS_CHANCE = 0.2;
/** Its multiples spread the cards' first debts evenly between 0 and 1. */
const GOLDEN_RATIO = 1.618;

/** Without a row, the card is new. */
export const createForecastCard = (row: CardRow | undefined, index: number): ForecastCard => ({
  memory: row?.memory ?? null,
  lastDay: row?.lastDay ?? 0,
  dueDay: row?.dueDay ?? 0,
  missDebt: (index * GOLDEN_RATIO) % 1,
  isLearned: false,
});

/** Changes the card as a review would, for a learner with this forgetting ratio. Returns whether it was recalled. */
export function answerCard(card: ForecastCard, day: StudyDay, forgetting: number, retention: number): boolean {
  const { memory, lastDay } = card;
  const missChance = memory ? 1 - recallProbability(memory, Math.max(0, day - lastDay)) : FIRST_MISS_CHANCE;
  const missDebt = card.missDebt + forgetting * missChance;
  const isRecalled = missDebt < 1;
  card.missDebt = missDebt % 1;
  card.isLearned ||= isRecalled && memory !== null;
  card.memory = isRecalled ? getMemoryAfterGood(memory, missChance) : getMemoryAfterAgain(memory);
  card.lastDay = day;
  card.dueDay = day + (isRecalled ? Math.max(2, Math.round(getDaysUntilRecall(card.memory, retention))) : 1);
  return isRecalled;
}

// These two approximate FSRS-6's formulas, and a test keeps them close to the scheduler.
function getMemoryAfterGood(memory: MemoryState | null, missChance: number): MemoryState {
  if (!memory) return { stability: 2.3, difficulty: 2.1 };
  const { stability, difficulty } = memory;
  return { stability: stability + 5.5 * (11 - difficulty) * stability ** 0.83 * missChance, difficulty };
}

function getMemoryAfterAgain(memory: MemoryState | null): MemoryState {
  if (!memory) return { stability: 0.25, difficulty: 6.4 };
  return { stability: 1.7 * ((memory.stability + 1) ** 0.26 - 1), difficulty: (memory.difficulty + 20) / 3 };
}
