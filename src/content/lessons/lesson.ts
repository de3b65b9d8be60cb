/**
 * A lesson is a compiled section, which is always a sequence of steps. For an article, the build turns each screen into
 * a step.
 */
import type { CoverDrawing } from '#content/figures/drawing.ts';
import { stepToBlock, getScreenBlocks } from './blocks.ts';
import type { Block, Section, SectionScreen } from './section.ts';
import { findStepById } from './step-answers.ts';
import type { Step } from './step.ts';

export interface LessonStep extends Step {
  /** The screen number that's saved with the reading position. Several steps can share a number. */
  readonly screen: number;
  /** Set on the question that opens an article. */
  readonly isGuess?: true;
  readonly drawing?: CoverDrawing | undefined;
  /** If the step was written as a screen of an article, the content to show instead of a picture and a question. */
  readonly page?: Pick<SectionScreen, 'title' | 'recallsCase' | 'blocks' | 'atWork'>;
}

export interface Lesson extends Omit<Section, 'steps' | 'extra' | 'guess' | 'screens' | 'savedScreens'> {
  /** The main steps, and then the extra ones. */
  readonly steps: readonly LessonStep[];
  /** The number of main steps. */
  readonly mainSteps: number;
  readonly extraTitle?: string;
  /**
   * The screen number that's saved as the reading position for the cards at the end. Renaming this key would discard
   * every saved visit, because a visit's checksum covers its lesson's JSON.
   */
  readonly cardsScreen: number;
}

/** Whether the section was written as prose, so that all its steps are shown on one page. */
export const isArticle = ({ steps }: Lesson): boolean => steps.some(({ page }) => page);

export const getStepBlocks = (step: LessonStep): readonly Block[] =>
  step.page ? getScreenBlocks(step.page) : [stepToBlock(step)];

/** Returns all the blocks of a lesson, including the collapsed ones. */
export const getLessonBlocks = ({ steps, atWork = [] }: Lesson): readonly Block[] => [
  ...steps.flatMap(getStepBlocks),
  ...atWork,
];

/**
 * Finds the step that contains the block with this ID. Failing that, finds the step that has this ID itself or lists it
 * in `replaces`.
 */
export const findStepByBlockId = ({ steps }: Lesson, id: string): LessonStep | undefined =>
  steps.find((step) => getStepBlocks(step).some((block) => block.id === id)) ?? findStepById(steps, id);
