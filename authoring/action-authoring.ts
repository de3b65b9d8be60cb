/** Everything the build, the preview and the tests need to know about a step action. The app never loads this file. */
import type { Result } from '#base/result.ts';
import type { StepAction } from '#content/lessons/step.ts';
import type { ContentIssue, Located } from './issue.ts';
import type { RunSimulation } from './parse/expand-runs.ts';

export interface ActionAuthoring<Action extends StepAction, Answer> {
  /**
   * The step's rule for its `picture`: required (`needed`), expected by the house style (`wanted`), `optional`, or
   * forbidden because the widget draws its `own`.
   */
  readonly picture: 'needed' | 'wanted' | 'optional' | 'own';
  /** False for a plain question. Each section needs at least one hands-on action. */
  readonly isHandsOn: boolean;
  /** Whether the widget loads the simulator, which the build otherwise omits from a course without the lab. */
  readonly usesSimulator: boolean;
  /** The estimated time for the action, excluding reading time. */
  readonly seconds: number;
  /** Returns the text shown besides the step's `text`, `prompt` and `why`, which counts towards the reading time. */
  readonly textsRead: (ask: Action) => readonly string[];
  /** Runs the content checks that the schema can't express. */
  readonly issues: (ask: Located<Action>) => readonly ContentIssue[];
  /** Returns the message that tells the author of a strict course where to add this wrong answer's missing reason. */
  readonly describeMissingReason?: (ask: Action, answer: Answer) => string;

  /** Updates legacy quotes of the simulator's phrases while the course is parsed. Runs are migrated separately. */
  readonly migrateWording?: (ask: Action) => Action;
  /** Uses the simulator to work out the correct answer. This runs during parsing, so before the content check. */
  readonly resolveAnswers?: (ask: Action, runSimulation: RunSimulation) => Result<Action, string>;
  /** Shuffles the question's parts at compile time, so that every learner sees the same order. */
  readonly shuffled?: (ask: Action, seed: string) => Action;
  /** Adds precomputed data at compile time, so that the app doesn't have to compute it. */
  readonly addSolution?: (ask: Action) => Action;

  /** A sample question for the shared tests, which show it under a picture with the nodes `north` and `south`. */
  readonly sample: Action;
  /**
   * Returns one wrong answer for each reason the step can give, for the content check, the preview and the tests. It's
   * `null` if the action isn't marked.
   */
  readonly wrongAnswers: ((ask: Action) => readonly Answer[]) | null;
  /** Enters an answer through the widget, in the shared and browser tests. An unmarked action is passed no answer. */
  readonly enter: (driver: StepDriver, ask: Action, answer: Answer) => Promise<void>;
  /** Does whatever a learner has to do after a wrong answer before they can enter another one. */
  readonly retry?: (driver: StepDriver, ask: Action) => Promise<void>;
  /** A Playwright selector for an element that may load late and must be visible before a test answers. */
  readonly readySelector?: string;
}

/**
 * The interactions a test can perform on a step. Elements are identified by their full accessible name, without markup.
 */
export interface StepDriver {
  readonly press: (button: string) => Promise<void>;
  /** Presses the button at the zero-based `index` in the element that has the role `group` and this name. */
  readonly pressInGroup: (group: string, index: number) => Promise<void>;
  /** Types into a text field. */
  readonly type: (field: string, text: string) => Promise<void>;
  /** Selects or deselects a toggle button, identified by its name or by its index among the toggle buttons. */
  readonly mark: (button: number | string, isMarked: boolean) => Promise<void>;
  /** Turns the dial to a zero-based position. */
  readonly turn: (position: number) => Promise<void>;
  /** Makes the move that this sentence describes on the board. */
  readonly move: (sentence: string) => Promise<void>;
}
