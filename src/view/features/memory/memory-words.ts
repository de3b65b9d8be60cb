import { counted } from '#base/counted.ts';
import { hasLength, stageOf, type ConceptMemory } from '#scheduling/concept-memory.ts';

const WEEK_DAYS = 7;
const MONTH_DAYS = 30.44;

/**
 * The label of a concept on the map and on its deck: "Not started", "12 of 35 started", "Lasts 5 weeks". A concept is
 * also begun once one of its sections is done.
 */
export function memoryLabel(memory: ConceptMemory | undefined, isBegun: boolean): string {
  if (!memory || (memory.stage === 'new' && !isBegun)) return 'Not started';
  if (memory.isFading) return 'Fading';
  return hasLength(memory) ? `Lasts ${lengthWords(memory.days)}` : `${memory.begun} of ${memory.cards} started`;
}

/** The same within a sentence, where there's more room: "8 of 26 cards started", "lasts 3 weeks". */
export function memoryWords(memory: ConceptMemory): string {
  if (memory.stage === 'new') return `${counted(memory.cards, 'card')} to learn`;
  if (memory.isFading) return 'fading';
  if (!hasLength(memory)) return `${memory.begun} of ${counted(memory.cards, 'card')} started`;
  return `lasts ${lengthWords(memory.days)}${memory.stage === 'durable' ? ', well remembered' : ''}`;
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
