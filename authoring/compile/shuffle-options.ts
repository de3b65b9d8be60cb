import { moveReferringOptionsLast } from '#study/assessment/last-options.ts';
import { hashText, createRandom, shuffle } from '#base/random.ts';

/** The same seed always gives the same order. An option that refers to the other options goes last. */
export const shuffleQuestionOptions = <Question extends { readonly options: readonly { readonly text: string }[] }>(
  question: Question,
  seed: string,
): Question => ({
  ...question,
  options: moveReferringOptionsLast(shuffle(question.options, createRandom(hashText(seed)))),
});
