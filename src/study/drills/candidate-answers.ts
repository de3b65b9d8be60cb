/**
 * Helpers for families that compute a wrong answer for each misconception, and offer two of them alongside the correct
 * one.
 */
import type { Random } from '#base/random.ts';
import type { ItemOption } from '#content/questions/item.ts';
import { randomIntBetween, sampleUntil } from './sampling.ts';

/** `id` becomes the option's ID, and `why` its explanation. */
type Answer = readonly [id: string, value: string | number, why: string];

/**
 * The correct answer comes first, followed by the wrong ones, most tempting first. A wrong answer is never offered if
 * its value is '' or repeats an earlier answer's.
 */
export type CandidateAnswers = readonly [Answer, ...Answer[]];

/** `mistakes` holds the IDs of the wrong answers to offer. */
export type WithMistakes<Situation> = Situation & { readonly mistakes: readonly string[] };

const MISTAKE_COUNT = 2;

/**
 * Draws a situation and picks the wrong answers to offer, so that the correct answer is about equally often the
 * smallest, the middle and the largest option. Strings are compared by length, with ties broken at random.
 *
 * `draw` is told how many of the wrong answers need to be smaller than the correct one: 0, 1 or 2.
 */
export function sampleWithMistakes<Situation>(
  random: Random,
  draw: (smallerCount: number) => Situation,
  listAnswers: (situation: Situation) => CandidateAnswers,
  isAcceptable: (situation: WithMistakes<Situation>) => boolean = () => true,
): WithMistakes<Situation> {
  const smallerCount = randomIntBetween(random, 0, MISTAKE_COUNT);
  const getSize = (value: Answer[1]) => (typeof value === 'number' ? value : value.length + random());
  return sampleUntil(
    () => {
      const situation = draw(smallerCount);
      const answers = listAnswers(situation);
      const correctSize = getSize(answers[0][1]);
      const wrongAnswers = answers.filter(
        ([, value], index) => index > 0 && value !== '' && answers.findIndex((other) => other[1] === value) === index,
      );
      const smallerAnswers = wrongAnswers.filter(([, value]) => getSize(value) < correctSize);
      const largerAnswers = wrongAnswers.filter((answer) => !smallerAnswers.includes(answer));
      const pickedAnswers = [
        ...smallerAnswers.slice(0, smallerCount),
        ...largerAnswers.slice(0, MISTAKE_COUNT - smallerCount),
      ];
      return { ...situation, mistakes: pickedAnswers.map(([id]) => id) };
    },
    (candidate) => candidate.mistakes.length === MISTAKE_COUNT && isAcceptable(candidate),
  );
}

/**
 * Returns the correct answer, followed by the wrong answers whose IDs are in `mistakes`. `unit` is appended to each
 * value.
 */
export const buildAnswerOptions = (answers: CandidateAnswers, mistakes: readonly string[], unit = ''): ItemOption[] =>
  answers
    .map(([id, value, why], index) => ({ id, text: `${value}${unit}`, isRight: index === 0, why }))
    .filter(({ id, isRight }) => isRight || mistakes.includes(id));
