/**
 * Estimates how long the core of a module takes, from its words and its tasks. Nobody was timed. What is folded under
 * "At work" is optional, so it counts nowhere, and neither do extra steps or second tries.
 */
import { countWords } from '#content/text/markup.ts';
import {
  isInteractiveBlock,
  getBlockPrediction,
  countProseWords,
  type InteractiveBlock,
} from '#content/lessons/blocks.ts';
import { openingCaseToBlocks } from '#content/lessons/opening-case.ts';
import { countRepeatedSteps } from '#content/figures/second-run.ts';
import type { Block, Guess, Section } from '#content/lessons/section.ts';
import type { Step } from '#content/lessons/step.ts';
import type { Module } from '#content/track.ts';
import { getActionAuthoring } from './actions.ts';
import { listMainSteps } from './main-steps.ts';
import { listBlockTexts } from './paragraphs.ts';
import { memoiseByText } from './memoise.ts';

/** Brysbaert (2019) measured 238 for silent reading of non-fiction, and technical text is slower. */
const WORDS_PER_MINUTE = 200;
const SECONDS_PER_TASK = 30;
const SECONDS_PER_CARD = 20;

export interface ReadingWorkload {
  readonly runningWords: number;
  readonly figureWords: number;
  readonly questionWords: number;
  /** The runs of a text that are watched, and code blocks. */
  readonly tasks: number;
  /** The steps in which the reader does something. */
  readonly actions: number;
  readonly actionSeconds: number;
  readonly cards: number;
}

/** If the first section of a module is a text, it also shows the opening case. */
export function measureWorkload(sections: readonly Section[], module: Module): ReadingWorkload {
  const blocks = sections.flatMap(({ screens }) => screens.flatMap((screen) => screen.blocks));
  const steps = sections.flatMap(listMainSteps);
  const asks = steps.flatMap(({ ask }) => ask ?? []);
  const isFirst = sections.some((section) => section.id === module.sections[0] && !section.steps);
  const opening = isFirst && module.openingCase ? openingCaseToBlocks(module.openingCase) : [];
  const guesses = sections.flatMap(({ guess, ask }) =>
    guess ? [...textsOfQuestion(guess, guess.options.find(({ isRight }) => isRight)?.id), ask?.text ?? ''] : [],
  );
  const summaries = sections.flatMap(({ summary, takeaway = '' }) => (summary ? [takeaway, ...summary.points] : []));
  const ownWords = blocks.filter(({ kind }) => kind === 'own-words');
  const watched = blocks.filter(
    (block) => isInteractiveBlock(block) || getBlockPrediction(block) || block.kind === 'code',
  );
  return {
    runningWords:
      countProseWords([...opening, ...blocks]) + totalWords([...steps.flatMap(({ text }) => text ?? []), ...summaries]),
    figureWords: totalWords(blocks.filter(isInteractiveBlock).flatMap(textsPlayedIn)),
    questionWords: totalWords([...guesses, ...blocks.flatMap(questionIn), ...steps.flatMap(questionOfStep)]),
    tasks: watched.length,
    actions: asks.length,
    actionSeconds: asks.reduce((sum, ask) => sum + getActionAuthoring(ask).seconds, 0),
    cards: sections.flatMap(({ recall }) => recall).length + ownWords.length,
  };
}

const questionOfStep = ({ ask, why = '' }: Step): readonly string[] =>
  ask ? [ask.prompt, ...getActionAuthoring(ask).textsRead(ask), why] : [];

/** Not rounded. */
export const estimateReadingMinutes = ({ runningWords, figureWords }: ReadingWorkload): number =>
  (runningWords + figureWords) / WORDS_PER_MINUTE;

/** Not rounded. */
export const estimateMinutesWithExercises = (workload: ReadingWorkload): number =>
  estimateReadingMinutes(workload) +
  workload.questionWords / WORDS_PER_MINUTE +
  (workload.tasks * SECONDS_PER_TASK + workload.actionSeconds + workload.cards * SECONDS_PER_CARD) / 60;

/** Both times in whole minutes. An outline has no text yet, so it gets the middle of its planned range. */
export function estimateStudyTimes(
  sections: readonly Section[],
  module: Module,
): { minutes: number; readingMinutes: number } {
  const planned = Math.round((module.minutes.least + module.minutes.most) / 2);
  if (module.status === 'outline') return { minutes: planned, readingMinutes: planned };
  const workload = measureWorkload(sections, module);
  return {
    minutes: Math.max(1, Math.round(estimateMinutesWithExercises(workload))),
    readingMinutes: Math.max(1, Math.round(estimateReadingMinutes(workload))),
  };
}

/** The second run of a figure begins where it departs from the first, so nobody reads the steps before that twice. */
function textsPlayedIn(block: InteractiveBlock): readonly string[] {
  if (block.kind !== 'figure' || !block.again) return [block.title, ...listBlockTexts(block)];
  const events = block.again.events.slice(countRepeatedSteps(block, block.again));
  return [block.title, ...listBlockTexts({ ...block, again: { ...block.again, events } })];
}

function questionIn(block: Block): readonly string[] {
  const prediction = getBlockPrediction(block);
  if (prediction) return textsOfQuestion(prediction, prediction.answer);
  return block.kind === 'own-words' ? listBlockTexts(block) : [];
}

/** A reader sees at most two explanations: that of the right option, and that of the wrong one that they chose. */
function textsOfQuestion({ prompt, options }: Omit<Guess, 'answeredBy'>, answer = ''): readonly string[] {
  const right = options.filter(({ id }) => id === answer).map(({ why }) => why);
  const wrong = options.filter(({ id }) => id !== answer).map(({ why }) => why);
  const longestWrong = wrong.toSorted((one, other) => wordsIn(other) - wordsIn(one)).slice(0, 1);
  return [prompt, ...options.map(({ text }) => text), ...right, ...longestWrong];
}

const wordsIn = memoiseByText(countWords);
const totalWords = (texts: readonly string[]): number => texts.reduce((sum, text) => sum + wordsIn(text), 0);
