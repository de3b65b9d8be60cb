import type { Item } from '#content/questions/item.ts';
import { getCorrectAnswerTexts } from './guessers.ts';

/** Judges by what the learner reads: the key is in memory, and the right answer neither moves it nor names a harm. */
export const approvesKeyInMemory = (drill: Item): boolean =>
  JSON.stringify(drill.picture ?? drill.grid ?? '').includes('in memory') &&
  !/^Commit the key| leads to /.test(getCorrectAnswerTexts(drill).join());
