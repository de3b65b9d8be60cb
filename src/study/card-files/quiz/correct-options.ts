/**
 * Works out which options an answer key refers to. A "2" could be an option's text, its label or its position counted
 * from 0 or 1, so we use the notation that fits the most questions in the file.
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

/**
 * The solver returns no solutions if the key matches no option, and several if the file leaves the notation ambiguous.
 */
export function createQuizSolver(
  items: readonly QuizItem[],
  chosenNotation?: AnswerKeyNotation,
): (item: QuizItem) => readonly QuizSolution[] {
  const solutionsByItem = new Map(items.map((item) => [item, findSolutions(item)]));
  const scores = scoreNotations([...solutionsByItem.values()]);
  // If most keys match nothing, the options list only the wrong answers, so a key such as "2" doesn't refer to one of
  // them.
  const itemsWithKey = items.filter(({ key }) => key.length > 0);
  const areDistractors = fractionWhere(itemsWithKey, (item) => solutionsByItem.get(item)?.length === 0) > 0.5;
  return (item) => {
    const candidates = areDistractors && item.key.length > 0 ? [] : (solutionsByItem.get(item) ?? []);
    const topScore = Math.max(...candidates.map(({ notation }) => scores[notation]));
    const topSolutions = candidates.filter(({ notation }) => scores[notation] === topScore);
    // If the options have their own labels, prefer those to positions.
    const bestSolutions =
      topSolutions[0]?.notation === 'label' && !item.isIndex
        ? topSolutions.filter((solution) => !isPositional(solution))
        : topSolutions;
    const chosenSolution = bestSolutions.find(
      ({ notation }) => notation === chosenNotation || (notation === 'label' && chosenNotation === 'fromOne'),
    );
    if (chosenSolution) return [chosenSolution];
    const joinOptionTexts = ({ options }: QuizSolution): string => options.map(({ text }) => text).join('\n');
    // Drop duplicates: different notations can select the same options.
    return bestSolutions.filter(
      (solution, index) =>
        !bestSolutions.slice(index + 1).some((later) => joinOptionTexts(later) === joinOptionTexts(solution)),
    );
  };
}

const isPositional = ({ notation }: QuizSolution): boolean => notation === 'fromZero' || notation === 'fromOne';

/** Counts how many questions each notation fits. */
function scoreNotations(
  solutionLists: readonly (readonly QuizSolution[])[],
): Readonly<Record<AnswerKeyNotation, number>> {
  const scores = { label: 0, text: 0, fromZero: 0, fromOne: 0 };
  for (const { notation } of solutionLists.flat()) scores[notation]++;
  const isSoleMatchForSomeItem = (notation: AnswerKeyNotation): boolean =>
    solutionLists.some(([first, second]) => first?.notation === notation && !second);
  // If some keys only fit counting from 0 and others only fit counting from 1, neither notation wins.
  const maxScore = Math.max(scores.fromZero, scores.fromOne);
  return isSoleMatchForSomeItem('fromZero') && isSoleMatchForSomeItem('fromOne')
    ? { ...scores, fromZero: maxScore, fromOne: maxScore }
    : scores;
}

function findSolutions(item: QuizItem): readonly QuizSolution[] {
  const flaggedOptions = item.options.filter(({ isCorrect }) => isCorrect);
  if (flaggedOptions.length > 0) return [{ notation: 'label', options: flaggedOptions }];
  const wholeKeySolutions = matchKeys(item.key, item);
  if (wholeKeySolutions.length > 0) return wholeKeySolutions;
  // The key may name several options, as in "AC" or "A, C".
  const keyParts = item.key.flatMap((key) => key.split(/^[A-H]{2,4}$/.test(key) ? '' : /[,;|&\n]| and /));
  return matchKeys(keyParts.map((part) => part.normalize('NFKC').trim()).filter(Boolean), item);
}

const matchKeys = (keys: readonly string[], item: QuizItem): readonly QuizSolution[] =>
  notations.flatMap((notation) => {
    if (keys.length === 0 || keys.length > item.options.length) return [];
    const options = keys
      .flatMap((key) => optionFindersByNotation[notation](key, item) ?? [])
      .filter(({ text }) => text !== '');
    return options.length === keys.length ? { notation, options } : [];
  });

const LABEL_PREFIX_PATTERN = /^\(?([a-h1-9])[.):] +/i;
const normaliseOptionText = (text: string): string => text.replace(LABEL_PREFIX_PATTERN, '').toLowerCase();

/** "B", "b)" and "Option B" are the same label, but "-1" isn't "1", and "C++" isn't "C". */
const normaliseLabel = (text: string): string => (/^\(?\w[\w ]*[.):]?$/.test(text) && parseOptionLabel(text)) || text;

const optionFindersByNotation: Readonly<
  Record<AnswerKeyNotation, (key: string, item: QuizItem) => QuizOption | undefined>
> = {
  label(key, { options }) {
    const keyLabel = normaliseLabel(key);
    const hasPrefixes = options.every(({ text }) => LABEL_PREFIX_PATTERN.test(text));
    const labels = options.map(({ label, text }) =>
      normaliseLabel(label ?? (hasPrefixes ? (LABEL_PREFIX_PATTERN.exec(text)?.[1] ?? '') : '')),
    );
    const isByPosition = /^[a-h]$/.test(keyLabel) && !labels.some((label) => /^[a-h]$/.test(label));
    return options[isByPosition ? 'abcdefgh'.indexOf(keyLabel) : labels.indexOf(keyLabel)];
  },
  text: (key, { options, isIndex }) =>
    isIndex
      ? undefined
      : (options.find(({ text }) => text === key) ??
        options.find(({ text }) => normaliseOptionText(text) === normaliseOptionText(key))),
  fromZero: (key, { options }) => (/^\d+(?:\.0)?$/.test(key) ? options[Number(key)] : undefined),
  fromOne: (key, { options }) =>
    /^\d+(?:\.0)?$/.test(normaliseLabel(key)) ? options[Number(normaliseLabel(key)) - 1] : undefined,
};
