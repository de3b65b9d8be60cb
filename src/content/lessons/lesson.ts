/** A section as the app gets it, which is always a row of steps. The build makes one of each screen of a text. */
import type { Drawing } from '#content/figures/drawing.ts';
import { stepToBlock, getScreenBlocks } from './blocks.ts';
import type { Block, Section, SectionScreen } from './section.ts';
import { findStepById } from './step-answers.ts';
import type { Step } from './step.ts';

export interface LessonStep extends Step {
  /** The number under which older versions save this place. Several steps may share one. */
  readonly screen: number;
  /** Set on the question that opens an article. */
  readonly isGuess?: true;
  readonly drawing?: Drawing | undefined;
  /** What the step holds in place of a picture and a question, if it was written as a screen of a text. */
  readonly page?: Pick<SectionScreen, 'title' | 'recallsCase' | 'blocks' | 'atWork'>;
}

export interface Lesson extends Omit<Section, 'steps' | 'extra' | 'guess' | 'screens' | 'savedScreens'> {
  /** The main steps, and then the extra ones. */
  readonly steps: readonly LessonStep[];
  readonly mainSteps: number;
  readonly extraTitle?: string;
  /** The number under which the cards at the end are saved. */
  readonly cardsScreen: number;
}

/** Whether the section was written as prose, so that all its steps are shown on one page. */
export const isArticle = ({ steps }: Lesson): boolean => steps.some(({ page }) => page);

export const getStepBlocks = (step: LessonStep): readonly Block[] =>
  step.page ? getScreenBlocks(step.page) : [stepToBlock(step)];

/** Every block of a section, folded or not. */
export const getLessonBlocks = ({ steps, atWork = [] }: Lesson): readonly Block[] => [
  ...steps.flatMap(getStepBlocks),
  ...atWork,
];

/** The step that holds a block, has this id, or stands for a released block with it. */
export const findStepByBlockId = ({ steps }: Lesson, id: string): LessonStep | undefined =>
  steps.find((step) => getStepBlocks(step).some((block) => block.id === id)) ?? findStepById(steps, id);
