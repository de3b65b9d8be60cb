import type { MemoryModel } from '#study/scheduling/memory.ts';

const throwNotLoaded = (): never => {
  throw new Error('An event changed a card, but the memory model was not loaded');
};
const unloadedModel: MemoryModel = { next: throwNotLoaded, intervalDays: throwNotLoaded };

/**
 * Loads the FSRS memory model if `changesCards` is true, and otherwise returns a stub that throws. For example, saving
 * which screen of a section is open doesn't need the model.
 */
export async function loadMemoryModel(changesCards = true): Promise<MemoryModel> {
  return changesCards ? (await import('#study/scheduling/fsrs.ts')).fsrs : unloadedModel;
}
