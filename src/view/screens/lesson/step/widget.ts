/** The interface between a lesson and the widget that renders a step's action. */
import type { ComponentType } from 'preact';
import type { StepPicture } from '#content/figures/picture.ts';
import type { StepAction } from '#content/lessons/step.ts';
import type { LessonModel } from '../lesson-model.ts';
import type { StepProps } from './step-frame.tsx';
import type { FinalStepAnswer } from './step-feedback.ts';

export interface ActionWidget<Action extends StepAction, Answer> {
  /** Renders the whole step, by passing its props and its own elements to a `StepFrame`. */
  readonly View: ComponentType<WidgetProps<Action, Answer>>;
  /**
   * Every lesson loads all the widgets, so a large widget lazy-loads its heavy part with `Deferred`. This function
   * preloads that part while the learner is still on the previous step.
   */
  readonly prepare?: (ask: Action) => Promise<unknown>;
}

export interface AnsweringProps<Answer> {
  /** `undefined` while the question is open. A wrong answer normally leaves it open. */
  readonly answer: FinalStepAnswer<Answer> | undefined;
  /** The wrong answers so far, oldest first. */
  readonly misses: readonly Answer[];
  /** What the learner has entered but not submitted. It's saved with the visit until the question is closed. */
  readonly draft: Answer | undefined;
  readonly onDraft: (draft: Answer | undefined) => void;
  /** Submits an answer, which is then marked and saved. */
  readonly onAnswer: (answer: Answer) => void;
}

/** A step's diagrams, for widgets that render the diagram themselves. */
export interface StepPictures {
  /** The diagram before any answer. */
  readonly opening: StepPicture;
  /** The diagram to display now, which illustrates the latest mistake or the correct answer if there is one. */
  readonly current: StepPicture;
  /** Every diagram that the step can show, starting with `opening`. */
  readonly states: readonly StepPicture[];
}

export interface WidgetProps<Action extends StepAction, Answer>
  extends Omit<StepProps, 'answer'>, AnsweringProps<Answer> {
  /** The step's question, which is `step.ask` with a narrower type. */
  readonly ask: Action;
  /** `undefined` if the step has no diagram. */
  readonly pictures: StepPictures | undefined;
  /** For widgets that save their own state. */
  readonly model: LessonModel;
}
