/**
 * Works out which options an answer key means. A "2" may be an option's text, its label or its position counted from 0
 * or 1, so we go by the notation that fits the most questions in the file.
 */
import { fractionWhere } from '../source-rows.ts';
import type { QuizOption, QuizItem } from './quiz-item.ts';
import { parseOptionLabel } from './quiz-names.ts';

const notations = ['label', 'text', 'fromZero', 'fromOne'] as const;
export type AnswerKeyNotation = (typeof notations)[number];

export interface QuizSolution {
  readonly notation: AnswerKeyNotation;
  readonly options: readonly QuizOption[];
}

/** The returned function gives no solution if the key fits no option, and several if the file doesn't tell them apart. */
export function createQuizSolver(
  items: readonly QuizItem[],
  chosen?: AnswerKeyNotation,
): (item: QuizItem) => readonly QuizSolution[] {
  const solutions = new Map(items.map((item) => [item, solutionsOf(item)]));
  const scores = scoresOf([...solutions.values()]);
  // If most keys fit nothing, the options are only the wrong answers, and a key such as "2" doesn't point at one.
  const keyed = items.filter(({ key }) => key.length > 0);
  const areDistractors = fractionWhere(keyed, (item) => solutions.get(item)?.length === 0) > 0.5;
  return (item) => {
    const all = areDistractors && item.key.length > 0 ? [] : (solutions.get(item) ?? []);
    const top = Math.max(...all.map(({ notation }) => scores[notation]));
    const tied = all.filter(({ notation }) => scores[notation] === top);
    // Options that have their own numbers don't need counting.
    const best = tied[0]?.notation === 'label' && !item.isIndex ? tied.filter((each) => !isCounted(each)) : tied;
    const wanted = best.find(({ notation }) => notation === chosen || (notation === 'label' && chosen === 'fromOne'));
    if (wanted) return [wanted];
    const textOf = ({ options }: QuizSolution): string => options.map(({ text }) => text).join('\n');
    return best.filter((one, at) => !best.slice(at + 1).some((other) => textOf(other) === textOf(one)));
  };
}

const isCounted = ({ notation }: QuizSolution): boolean => notation === 'fromZero' || notation === 'fromOne';

function scoresOf(all: readonly (readonly QuizSolution[])[]): Readonly<Record<AnswerKeyNotation, number>> {
  const scores = { label: 0, text: 0, fromZero: 0, fromOne: 0 };
  for (const { notation } of all.flat()) scores[notation]++;
  const isNeeded = (notation: AnswerKeyNotation): boolean =>
    all.some(([only, other]) => only?.notation === notation && !other);
  // A file that counts in both ways proves neither.
  const most = Math.max(scores.fromZero, scores.fromOne);
  return isNeeded('fromZero') && isNeeded('fromOne') ? { ...scores, fromZero: most, fromOne: most } : scores;
}

function solutionsOf(item: QuizItem): readonly QuizSolution[] {
  const flagged = item.options.filter(({ isCorrect }) => isCorrect);
  if (flagged.length > 0) return [{ notation: 'label', options: flagged }];
  const whole = solutionsFor(item.key, item);
  if (whole.length > 0) return whole;
  const parts = item.key.flatMap((key) => key.split(/^[A-H]{2,4}$/.test(key) ? '' : /[,;|&\n]| and /));
  return solutionsFor(parts.map((part) => part.normalize('NFKC').trim()).filter(Boolean), item);
}

const solutionsFor = (keys: readonly string[], item: QuizItem): readonly QuizSolution[] =>
  notations.flatMap((notation) => {
    if (keys.length === 0 || keys.length > item.options.length) return [];
    const options = keys.flatMap((key) => finders[notation](key, item) ?? []).filter(({ text }) => text !== '');
    return options.length === keys.length ? { notation, options } : [];
  });

const PREFIX = /^\(?([a-h1-9])[.):] +/i;
const plain = (text: string): string => text.replace(PREFIX, '').toLowerCase();

/** "B", "b)" and "Option B" are the same label, but "-1" isn't "1", and "C++" isn't "C". */
const labelIn = (text: string): string => (/^\(?\w[\w ]*[.):]?$/.test(text) && parseOptionLabel(text)) || text;

const finders: Readonly<Record<AnswerKeyNotation, (key: string, item: QuizItem) => QuizOption | undefined>> = {
  label(key, { options }) {
    const wanted = labelIn(key);
    const hasPrefixes = options.every(({ text }) => PREFIX.test(text));
    const labels = options.map(({ label, text }) =>
      labelIn(label ?? (hasPrefixes ? (PREFIX.exec(text)?.[1] ?? '') : '')),
    );
    const isByPosition = /^[a-h]$/.test(wanted) && !labels.some((label) => /^[a-h]$/.test(label));
    return options[isByPosition ? 'abcdefgh'.indexOf(wanted) : labels.indexOf(wanted)];
  },
  text: (key, { options, isIndex }) =>
    isIndex
      ? undefined
      : (options.find(({ text }) => text === key) ?? options.find(({ text }) => plain(text) === plain(key))),
  fromZero: (key, { options }) => (/^\d+(?:\.0)?$/.test(key) ? options[Number(key)] : undefined),
  fromOne: (key, { options }) => (/^\d+(?:\.0)?$/.test(labelIn(key)) ? options[Number(labelIn(key)) - 1] : undefined),
};
