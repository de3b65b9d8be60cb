/** What the lesson needs in order to draw an action. */
import type { ComponentType } from 'preact';
import type { StepPicture } from '#content/figures/picture.ts';
import type { StepAction } from '#content/lessons/step.ts';
import type { LessonModel } from '../lesson-model.ts';
import type { StepProps } from './step-frame.tsx';
import type { FinalStepAnswer } from './verdicts.tsx';

export interface ActionWidget<Asked extends StepAction, Answer> {
  /** Draws the whole step, by passing its props on to a `StepFrame` together with its own parts. */
  readonly View: ComponentType<WidgetProps<Asked, Answer>>;
  /**
   * Every lesson loads all widgets, so a large one shows its heavy part through `Deferred`. This fetches that part while
   * the reader is still at the step before.
   */
  readonly prepare?: (ask: Asked) => Promise<unknown>;
}

export interface AnsweringProps<Answer> {
  /** Absent while the question is open, which it still is after a miss. */
  readonly answer: FinalStepAnswer<Answer> | undefined;
  /** The wrong answers so far, with the latest one last. */
  readonly misses: readonly Answer[];
  /** What the reader has entered and not submitted. It is kept with the visit, until the question is closed. */
  readonly draft: Answer | undefined;
  readonly onDraft: (draft: Answer | undefined) => void;
  /** Marks the answer and stores it. */
  readonly onAnswer: (given: Answer) => void;
}

/** For a widget that draws the picture in its own way. */
export interface StepPictures {
  readonly opening: StepPicture;
  /** With the latest mistake played out, or with the right answer. */
  readonly shown: StepPicture;
  readonly states: readonly StepPicture[];
}

export interface WidgetProps<Asked extends StepAction, Answer>
  extends Omit<StepProps, 'answer'>, AnsweringProps<Answer> {
  readonly ask: Asked;
  readonly pictures: StepPictures | undefined;
  /** For a widget that stores something by itself. */
  readonly model: LessonModel;
}
