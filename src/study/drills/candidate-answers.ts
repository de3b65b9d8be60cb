/** For families that compute an answer for each misconception, and offer only two of these beside the right one. */
import type { Random } from '#base/random.ts';
import type { ItemOption } from '#content/questions/item.ts';
import { randomIntBetween, sampleUntil } from './sampling.ts';

type Answer = readonly [id: string, value: string | number, why: string];

/** The right answer comes first, followed by the mistakes, starting with the most tempting one. */
export type CandidateAnswers = readonly [Answer, ...Answer[]];

export type WithMistakes<Situation> = Situation & { readonly mistakes: readonly string[] };

const MISTAKES = 2;

/**
 * Draws a situation and picks the mistakes to offer, so that the right answer is the smallest, the middle and the
 * largest one equally often. Texts are compared by their length.
 */
export function sampleWithMistakes<Situation>(
  random: Random,
  draw: (smallerCount: number) => Situation,
  answersOf: (situation: Situation) => CandidateAnswers,
  fits: (situation: WithMistakes<Situation>) => boolean = () => true,
): WithMistakes<Situation> {
  const smallerCount = randomIntBetween(random, 0, MISTAKES);
  const sizeOf = (value: Answer[1]) => (typeof value === 'number' ? value : value.length + random());
  return sampleUntil(
    () => {
      const situation = draw(smallerCount);
      const answers = answersOf(situation);
      const rightSize = sizeOf(answers[0][1]);
      const wrong = answers.filter(
        ([, value], at) => at > 0 && value !== '' && answers.findIndex((other) => other[1] === value) === at,
      );
      const smaller = wrong.filter(([, value]) => sizeOf(value) < rightSize);
      const larger = wrong.filter((answer) => !smaller.includes(answer));
      const picked = [...smaller.slice(0, smallerCount), ...larger.slice(0, MISTAKES - smallerCount)];
      return { ...situation, mistakes: picked.map(([id]) => id) };
    },
    (drawn) => drawn.mistakes.length === MISTAKES && fits(drawn),
  );
}

export const buildAnswerOptions = (answers: CandidateAnswers, mistakes: readonly string[], unit = ''): ItemOption[] =>
  answers
    .map(([id, value, why], at) => ({ id, text: `${value}${unit}`, isRight: at === 0, why }))
    .filter(({ id, isRight }) => isRight || mistakes.includes(id));
