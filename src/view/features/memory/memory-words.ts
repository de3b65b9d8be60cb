import { counted } from '#base/counted.ts';
import { hasLength, stageOf, type ConceptMemory } from '#scheduling/concept-memory.ts';

const WEEK_DAYS = 7;
const MONTH_DAYS = 30.44;

/** Where a concept stands: "8 of 26 cards" while it is being learnt, and then "9 days". */
export const standingWords = (memory: ConceptMemory): string =>
  hasLength(memory) ? lengthWords(memory.days) : `${memory.begun} of ${counted(memory.cards, 'card')}`;

/** The same where no heading says what it is: "8 of 26 cards begun", "lasts 3 weeks". */
export function memoryWords(memory: ConceptMemory): string {
  if (memory.stage === 'new') return `${counted(memory.cards, 'card')} to learn`;
  if (memory.isFading) return 'fading';
  const words = hasLength(memory) ? `lasts ${standingWords(memory)}` : `${standingWords(memory)} started`;
  return memory.stage === 'durable' ? `${words}, well remembered` : words;
}

/** "a few hours", "9 days", "3 weeks" */
export function lengthWords(days: number): string {
  switch (stageOf(days)) {
    case 'hours':
      return 'a few hours';
    case 'days':
      return counted(Math.round(days), 'day');
    case 'weeks':
      return counted(Math.round(days / WEEK_DAYS), 'week');
    case 'months':
      return counted(Math.round(days / MONTH_DAYS), 'month');
  }
}
