/**
 * The interface that pages use to work with an action, which is what the learner does in a lesson step. An action is
 * stored under the step's `ask` key, which is why the parameters are called `ask`.
 */
import type { Run } from '#content/figures/figure.ts';
import type { PictureChange } from '#content/figures/picture.ts';
import type { Block } from '#content/lessons/section.ts';
import type { StepAction, PointTarget } from '#content/lessons/step.ts';

/** `Answer` can have any shape, because only the action's own files inspect it. */
export interface ActionRules<Action extends StepAction, Answer> {
  /**
   * `null` if learners assess their own answer. Such a step has no facts (`Step.text`), explanation (`Step.why`) or
   * verdict.
   */
  readonly marking: Marking<Action, Answer> | null;
  readonly describe: (ask: Action) => ActionDescription;
  /** Lists every change that the action can make to the picture, so that the layout can reserve space for them all. */
  readonly changes?: (ask: Action) => readonly PictureChange[];
  /** Lists the parts of the picture that the learner can tap. */
  readonly targets?: (ask: Action) => readonly PointTarget[];
  /**
   * Returns the equivalent article block, for the search index and the content linter. Only defined for an action that
   * can also appear in an article.
   */
  readonly asBlock?: (ask: Action, id: string) => Block;
}

/** How an action's answers are marked and logged. */
export interface Marking<Action extends StepAction, Answer> {
  /** Returns a correct answer. The step shows it if the learner asks for it or has followed a link to the step. */
  readonly solution: (ask: Action) => Answer;
  readonly isRight: (ask: Action, answer: Answer) => boolean;
  /** Returns the feedback on a wrong answer. */
  readonly mistake: (ask: Action, answer: Answer) => MistakeFeedback;
  /**
   * Whether a wrong answer leaves nothing else to try, in which case the step reveals the correct answer right away.
   */
  readonly hasOneTry?: (ask: Action) => boolean;
  /**
   * Serialises the answer as a short string for the log. The string can't be empty, and its format must not change once
   * released.
   */
  readonly toLog: (answer: Answer) => string;
  /**
   * Parses a string that `toLog` produced. The step may have been edited since the answer was logged, so this function
   * and the widget have to cope with any string. `isRight` is the logged verdict, for an action such as `move` that
   * can't work it out from the string.
   */
  readonly fromLog: (choice: string, isRight: boolean) => Answer;
  /** Returns the options, if the learner picks the answer from a list. */
  readonly options?: (ask: Action) => readonly StepOption[];
}

/** The feedback on a wrong answer. It must not reveal the correct answer, because the learner gets another try. */
export interface MistakeFeedback {
  /** Markup that explains what would happen, and why. */
  readonly why: string | undefined;
  /** Shows the mistake's effect in the picture. */
  readonly change?: PictureChange | undefined;
}

export interface StepOption {
  readonly id: string;
  readonly text: string;
  readonly isRight?: boolean | undefined;
  /** The feedback to show if the learner picks this option and it's wrong, or leaves it out and it's correct. */
  readonly why?: string | undefined;
  /** How the step's picture changes to show this option's effect. */
  readonly picture?: PictureChange | undefined;
}

/** An action's answer in static form, for "Read as one page", the printout and search. */
export interface ActionDescription {
  /**
   * The correct answer as a sentence in markup. The verdict shows it too. Empty if learners assess their own answer.
   */
  readonly answer: string;
  /** The points that a good answer covers, if learners assess their own answer. */
  readonly points?: readonly { readonly id: string; readonly text: string }[];
  /** The change that the correct answer makes to the picture. It's applied first, followed by `step.after`. */
  readonly change?: PictureChange | undefined;
  /** A run (a sequence of messages and other events on several nodes) to draw as a diagram below the text. */
  readonly diagram?: { readonly title: string; readonly run: Run };
}
