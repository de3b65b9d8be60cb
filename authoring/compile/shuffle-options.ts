import { moveReferringOptionsLast } from '#study/assessment/last-options.ts';
import { hashText, createRandom, shuffle } from '#base/random.ts';

/** The same seed always gives the same order. An option that refers to the others stays last. */
export const shuffleQuestionOptions = <Asked extends { readonly options: readonly { readonly text: string }[] }>(
  asked: Asked,
  seed: string,
): Asked => ({ ...asked, options: moveReferringOptionsLast(shuffle(asked.options, createRandom(hashText(seed)))) });
