import { withReferringLast } from '#study/assessment/last-options.ts';
import { hashText, randomFrom, shuffled } from '#base/random.ts';

/** The same seed always gives the same order. An option that refers to the others stays last. */
export const withShuffledOptions = <Asked extends { readonly options: readonly { readonly text: string }[] }>(
  asked: Asked,
  seed: string,
): Asked => ({ ...asked, options: withReferringLast(shuffled(asked.options, randomFrom(hashText(seed)))) });
