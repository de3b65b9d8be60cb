/**
 * Estimates how long a module's core takes, from its word count and its tasks. The estimates aren't based on timing
 * real learners. They exclude the optional "At work" blocks, extra steps and second attempts.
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

/** Brysbaert (2019) measured 238 words per minute for silent reading of non-fiction, and technical text is slower. */
const WORDS_PER_MINUTE = 200;
const SECONDS_PER_TASK = 30;
const SECONDS_PER_CARD = 20;

export interface ReadingWorkload {
  /** Words in the body text, including the text of steps and summaries. */
  readonly bodyWordCount: number;
  /** Words in interactive figures and maps. */
  readonly figureWordCount: number;
  /** Words in questions, including their options and the explanations that a learner sees. */
  readonly questionWordCount: number;
  /** The number of interactive figures, recorded runs with a prediction, and code blocks. */
  readonly taskCount: number;
  /** The number of steps that have an action. */
  readonly actionCount: number;
  readonly actionSeconds: number;
  /** The number of cards asked at the ends of sections, plus the blocks that ask for the learner's own words. */
  readonly cardCount: number;
}

/**
 * Counts the words and tasks in the given sections. If they include the module's first section and it's an article
 * rather than steps, the module's opening case is counted too, because that section shows it.
 */
export function measureWorkload(sections: readonly Section[], module: Module): ReadingWorkload {
  const blocks = sections.flatMap(({ screens }) => screens.flatMap((screen) => screen.blocks));
  const steps = sections.flatMap(listMainSteps);
  const asks = steps.flatMap(({ ask }) => ask ?? []);
  const showsOpeningCase = sections.some((section) => section.id === module.sections[0] && !section.steps);
  const openingBlocks = showsOpeningCase && module.openingCase ? openingCaseToBlocks(module.openingCase) : [];
  // An article opens with a `guess`. A section's `ask` is the question for the learner to take away.
  const guessTexts = sections.flatMap(({ guess, ask }) =>
    guess ? [...listQuestionTexts(guess, guess.options.find(({ isRight }) => isRight)?.id), ask?.text ?? ''] : [],
  );
  const summaryTexts = sections.flatMap(({ summary, takeaway = '' }) => (summary ? [takeaway, ...summary.points] : []));
  const ownWordsBlocks = blocks.filter(({ kind }) => kind === 'own-words');
  const taskBlocks = blocks.filter(
    (block) => isInteractiveBlock(block) || getBlockPrediction(block) || block.kind === 'code',
  );
  return {
    bodyWordCount:
      countProseWords([...openingBlocks, ...blocks]) +
      sumWordCounts([...steps.flatMap(({ text }) => text ?? []), ...summaryTexts]),
    figureWordCount: sumWordCounts(blocks.filter(isInteractiveBlock).flatMap(listInteractiveTexts)),
    questionWordCount: sumWordCounts([
      ...guessTexts,
      ...blocks.flatMap(listBlockQuestionTexts),
      ...steps.flatMap(listStepQuestionTexts),
    ]),
    taskCount: taskBlocks.length,
    actionCount: asks.length,
    actionSeconds: asks.reduce((sum, ask) => sum + getActionAuthoring(ask).seconds, 0),
    cardCount: sections.flatMap(({ recall }) => recall).length + ownWordsBlocks.length,
  };
}

const listStepQuestionTexts = ({ ask, why = '' }: Step): readonly string[] =>
  ask ? [ask.prompt, ...getActionAuthoring(ask).textsRead(ask), why] : [];

/** Returns the unrounded time to read the body text and figures, without answering anything. */
export const estimateReadingMinutes = ({ bodyWordCount, figureWordCount }: ReadingWorkload): number =>
  (bodyWordCount + figureWordCount) / WORDS_PER_MINUTE;

/** Returns the unrounded time to read everything and do all the questions, tasks and cards. */
export const estimateMinutesWithExercises = (workload: ReadingWorkload): number =>
  estimateReadingMinutes(workload) +
  workload.questionWordCount / WORDS_PER_MINUTE +
  (workload.taskCount * SECONDS_PER_TASK + workload.actionSeconds + workload.cardCount * SECONDS_PER_CARD) / 60;

/**
 * Returns the time with exercises (`minutes`) and without (`readingMinutes`), in whole minutes. An outline has no text
 * yet, so both are the midpoint of its planned range.
 */
export function estimateStudyTimes(
  sections: readonly Section[],
  module: Module,
): { minutes: number; readingMinutes: number } {
  const plannedMinutes = Math.round((module.minutes.least + module.minutes.most) / 2);
  if (module.status === 'outline') return { minutes: plannedMinutes, readingMinutes: plannedMinutes };
  const workload = measureWorkload(sections, module);
  return {
    minutes: Math.max(1, Math.round(estimateMinutesWithExercises(workload))),
    readingMinutes: Math.max(1, Math.round(estimateReadingMinutes(workload))),
  };
}

/**
 * A figure's second run (`again`) starts where it diverges from the first, so the shared steps are only counted once.
 */
function listInteractiveTexts(block: InteractiveBlock): readonly string[] {
  if (block.kind !== 'figure' || !block.again) return [block.title, ...listBlockTexts(block)];
  const events = block.again.events.slice(countRepeatedSteps(block, block.again));
  return [block.title, ...listBlockTexts({ ...block, again: { ...block.again, events } })];
}

function listBlockQuestionTexts(block: Block): readonly string[] {
  const prediction = getBlockPrediction(block);
  if (prediction) return listQuestionTexts(prediction, prediction.answer);
  return block.kind === 'own-words' ? listBlockTexts(block) : [];
}

/** A learner sees at most two explanations: the correct option's, and the one for the wrong option that they chose. */
function listQuestionTexts({ prompt, options }: Omit<Guess, 'answeredBy'>, correctId = ''): readonly string[] {
  const correctExplanations = options.filter(({ id }) => id === correctId).map(({ why }) => why);
  const wrongExplanations = options.filter(({ id }) => id !== correctId).map(({ why }) => why);
  const longestWrongExplanation = wrongExplanations
    .toSorted((a, b) => countWordsCached(b) - countWordsCached(a))
    .slice(0, 1);
  return [prompt, ...options.map(({ text }) => text), ...correctExplanations, ...longestWrongExplanation];
}

const countWordsCached = memoiseByText(countWords);
const sumWordCounts = (texts: readonly string[]): number =>
  texts.reduce((sum, text) => sum + countWordsCached(text), 0);
