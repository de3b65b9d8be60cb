/**
 * Decides which options an answer key marks as correct, whatever the file's layout. A "2" could be an option's text,
 * its label or its position counted from 0 or 1, and "0, 1" could be two positions or two flags, so we use the notation
 * that fits the most questions in the file. Whatever that leaves open becomes a question for the learner.
 */
import {
  type ColumnAnswers,
  type ColumnQuestion,
  getQuestionId,
} from '#optional/card-files/rules/table/column-question.ts';
import { fractionWhere } from '#optional/card-files/rules/table/source-rows.ts';
import { isFlag, isTicked, listMarks, MAX_MARKS, normaliseMark } from './flags.ts';
import { type AnswerKeyNotation, type KeyReading, listKeyReadings, type QuizSolution } from './key-readings.ts';
import { hasOwnFlags, listKeyValues, type QuizItem } from './quiz-item.ts';

export interface SolvedQuiz {
  /**
   * An item has no solutions if its key matches no option or most of the file's keys don't, and several if its notation
   * is ambiguous.
   */
  readonly getSolutions: (item: QuizItem) => readonly QuizSolution[];
  /** These stay the same once they've been answered. */
  readonly questions: readonly ColumnQuestion[];
}

export function solveQuiz(items: readonly QuizItem[], answers?: ColumnAnswers): SolvedQuiz {
  const readings = listKeyReadings(items);
  const { isCorrectMark, questions } = readMarks(readings, answers);
  const candidates = new Map<QuizItem, readonly QuizSolution[]>(
    readings.map(({ item, references, flags }) => {
      if (!flags) return [item, references];
      const options = item.options.filter(({ text }, index) => text !== '' && isCorrectMark(flags[index] ?? ''));
      return [item, [...references, { notation: 'flags', options }]];
    }),
  );
  const scores = scoreNotations([...candidates.values()]);
  // If most keys match no option, assume that the file lists only wrong options, and treat any match as a coincidence.
  const itemsWithKey = items.filter((item) => !hasOwnFlags(item) && listKeyValues(item).length > 0);
  const omitsCorrectOptions = fractionWhere(itemsWithKey, (item) => candidates.get(item)?.length === 0) > 0.5;
  const solutions = new Map(
    Array.from(candidates, ([item, itemCandidates]) => [
      item,
      omitsCorrectOptions && !hasOwnFlags(item) ? [] : selectBestSolutions(item, itemCandidates, scores),
    ]),
  );
  const notationQuestion = askAboutNotation(solutions);
  const chosenNotation = notationQuestion && answers?.get(getQuestionId(notationQuestion));
  return {
    questions: notationQuestion ? [...questions, notationQuestion] : questions,
    getSolutions: (item) => {
      const itemSolutions = solutions.get(item) ?? [];
      const chosenSolution = itemSolutions.find((solution) => getOfferedNotation(solution) === chosenNotation);
      return chosenSolution ? [chosenSolution] : dropDuplicateSolutions(itemSolutions);
    },
  };
}

/** Asks which mark means correct, unless they're all well known. Until the learner has answered, none does. */
function readMarks(
  readings: readonly KeyReading[],
  answers: ColumnAnswers | undefined,
): { readonly isCorrectMark: (mark: string) => boolean; readonly questions: readonly ColumnQuestion[] } {
  const marks = listMarks(readings.flatMap(({ flags = [] }) => flags));
  // Beside a tick, an "x" may be a cross.
  const isClear = (mark: string): boolean => isFlag(mark) && (mark !== 'x' || marks.filter(isTicked).length === 1);
  const hasUnclearMark = !marks.every(isClear);
  const unclear = readings.find(({ item, flags }) => flags && (hasUnclearMark || item.keyType === 'doubtfulFlags'));
  if (!unclear) return { isCorrectMark: isTicked, questions: [] };
  const example = unclear.flags?.filter(Boolean).join(', ') ?? '';
  const values = marks.slice(0, 2 * MAX_MARKS);
  const question = { kind: 'mark', column: unclear.item.keyName, example, values } as const;
  const chosenMark = answers?.get(getQuestionId(question));
  const isCorrectMark = (mark: string): boolean => mark !== '' && normaliseMark(mark) === chosenMark;
  return { isCorrectMark, questions: [question] };
}

type NotationScores = Readonly<Record<AnswerKeyNotation, number>>;

function selectBestSolutions(
  { keyType }: QuizItem,
  candidates: readonly QuizSolution[],
  scores: NotationScores,
): readonly QuizSolution[] {
  if (candidates.length < 2) return candidates;
  const topScore = Math.max(...candidates.map(({ notation }) => scores[notation]));
  const topSolutions = candidates.filter(({ notation }) => scores[notation] === topScore);
  // On a tie, prefer a label match to a position, unless the key's field name says that it's an index.
  return topSolutions[0]?.notation === 'label' && keyType !== 'positions'
    ? topSolutions.filter((solution) => !isPositional(solution))
    : topSolutions;
}

/** Different notations can select the same options. */
function dropDuplicateSolutions(solutions: readonly QuizSolution[]): readonly QuizSolution[] {
  if (solutions.length < 2) return solutions;
  const joinOptionTexts = ({ options }: QuizSolution): string => options.map(({ text }) => text).join('\n');
  return solutions.filter(
    (solution, index) =>
      !solutions.slice(index + 1).some((later) => joinOptionTexts(later) === joinOptionTexts(solution)),
  );
}

/** The learner sees `fromOne` as "counting from 1 or A", so it covers labels too. */
const getOfferedNotation = ({ notation }: QuizSolution): AnswerKeyNotation =>
  notation === 'label' ? 'fromOne' : notation;

function askAboutNotation(solutions: ReadonlyMap<QuizItem, readonly QuizSolution[]>): ColumnQuestion | undefined {
  const ambiguous = [...solutions].filter(([, itemSolutions]) => dropDuplicateSolutions(itemSolutions).length > 1);
  const [item] = ambiguous[0] ?? [];
  const values = [...new Set(ambiguous.flatMap(([, itemSolutions]) => itemSolutions.map(getOfferedNotation)))];
  return item && { kind: 'notation', column: item.keyName, example: listKeyValues(item).join(', '), values };
}

const isPositional = ({ notation }: QuizSolution): boolean => notation === 'fromZero' || notation === 'fromOne';

/** Counts how many questions each notation fits. */
function scoreNotations(solutionLists: readonly (readonly QuizSolution[])[]): NotationScores {
  const scores = { label: 0, text: 0, fromZero: 0, fromOne: 0, flags: 0 };
  for (const { notation } of solutionLists.flat()) scores[notation]++;
  const isSoleMatchForSomeItem = (notation: AnswerKeyNotation): boolean =>
    solutionLists.some(([first, second]) => first?.notation === notation && !second);
  // If some keys only fit counting from 0 and others only fit counting from 1, give both notations the same score, so
  // that keys which fit both stay ambiguous.
  const maxScore = Math.max(scores.fromZero, scores.fromOne);
  return isSoleMatchForSomeItem('fromZero') && isSoleMatchForSomeItem('fromOne')
    ? { ...scores, fromZero: maxScore, fromOne: maxScore }
    : scores;
}
