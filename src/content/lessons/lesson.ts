/** A section as the app gets it, which is always a row of steps. The build makes one of each screen of a text. */
import type { Drawing } from '#content/figures/drawing.ts';
import { blockOfStep, blocksOfScreen } from './blocks.ts';
import type { Block, Section, SectionScreen } from './section.ts';
import { stepNamed } from './step-answers.ts';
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

export const blocksOfStep = (step: LessonStep): readonly Block[] =>
  step.page ? blocksOfScreen(step.page) : [blockOfStep(step)];

/** Every block of a section, folded or not. */
export const blocksOfLesson = ({ steps, atWork = [] }: Lesson): readonly Block[] => [
  ...steps.flatMap(blocksOfStep),
  ...atWork,
];

/** The step that holds a block, has this id, or stands for a released block with it. */
export const stepWithBlock = ({ steps }: Lesson, id: string): LessonStep | undefined =>
  steps.find((step) => blocksOfStep(step).some((block) => block.id === id)) ?? stepNamed(steps, id);
