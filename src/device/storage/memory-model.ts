import type { MemoryModel } from '#study/scheduling/memory.ts';

const failNotLoaded = (): never => {
  throw new Error('An event changed a card, but the memory model was not loaded');
};
const notLoaded: MemoryModel = { next: failNotLoaded, intervalDays: failNotLoaded };

/**
 * Loads the memory model, but only if an event changes a card. Saving which screen of a section is open, for example,
 * does not need it.
 */
export async function loadMemoryModel(changesCards = true): Promise<MemoryModel> {
  return changesCards ? (await import('#study/scheduling/fsrs.ts')).fsrs : notLoaded;
}
