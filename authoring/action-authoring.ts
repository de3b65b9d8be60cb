/** What the build, the preview and the tests have to know about the action of a step. No page of the app loads this. */
import type { Result } from '#base/result.ts';
import type { StepAction } from '#content/lessons/step.ts';
import type { ContentIssue, Located } from './issue.ts';
import type { RunSimulation } from './parse/expand-runs.ts';

export interface ActionAuthoring<Asked extends StepAction, Answer> {
  /** Whether the step needs a `picture`, should or may have one, or must have none because the widget draws its own. */
  readonly picture: 'needed' | 'wanted' | 'optional' | 'own';
  /** False for a plain question. A section needs at least one action that is more than that. */
  readonly isHandsOn: boolean;
  /** Whether the widget loads the simulator, which the build otherwise leaves out of a course without the lab. */
  readonly usesSimulator: boolean;
  /** How long the action takes, without the time for reading. */
  readonly seconds: number;
  /** What the reader reads beside the step's `text`, `prompt` and `why`. It counts towards the time. */
  readonly textsRead: (ask: Asked) => readonly string[];
  /** What the content check finds wrong, beyond what the schema can say. */
  readonly issues: (ask: Located<Asked>) => readonly ContentIssue[];
  /** Tells the author of a strict course where to write the reason that this wrong answer lacks. */
  readonly askForReason?: (ask: Asked, answer: Answer) => string;

  /** Replaces what it quotes from the simulator in former words, while the course is read. Runs need no such help. */
  readonly migrateWording?: (ask: Asked) => Asked;
  /** Lets the simulator decide the answer while the course is read, and so before it is checked. */
  readonly resolveAnswers?: (ask: Asked, runSimulation: RunSimulation) => Result<Asked, string>;
  /** Puts the parts into the order in which all readers see them, when the course is compiled. */
  readonly shuffled?: (ask: Asked, seed: string) => Asked;
  /** Adds what pages should not have to compute, when the course is compiled. */
  readonly addSolution?: (ask: Asked) => Asked;

  /** The shared tests ask it under a picture that has the nodes `north` and `south`. */
  readonly sample: Asked;
  /** One wrong answer for each reason that the step can give, for the check, the preview and the tests. `null` if nothing is marked. */
  readonly wrongAnswers: ((ask: Asked) => readonly Answer[]) | null;
  /** Gives an answer through the widget, in the shared tests and in the browser. It gets none if nothing is marked. */
  readonly enter: (reader: StepDriver, ask: Asked, answer: Answer) => Promise<void>;
  /** What a reader does after a miss, before entering another answer. */
  readonly retry?: (reader: StepDriver, ask: Asked) => Promise<void>;
  /** Playwright's selector for a part that may come late, and that has to be in view before the reader answers. */
  readonly readySelector?: string;
}

/** What a test can do in a step. A name is the whole name that a screen reader says, without markup. */
export interface StepDriver {
  readonly press: (button: string) => Promise<void>;
  /** Presses a button of the element with the role `group` and this name. The first button has the index 0. */
  readonly pressInGroup: (group: string, index: number) => Promise<void>;
  /** Types into a text field. */
  readonly type: (field: string, text: string) => Promise<void>;
  /** Marks or unmarks a button, which is given by its name or by its index among those that can be marked. */
  readonly mark: (button: number | string, isMarked: boolean) => Promise<void>;
  /** Turns the dial. Its first position has the index 0. */
  readonly turn: (position: number) => Promise<void>;
  /** Makes a move on the stage. */
  readonly move: (sentence: string) => Promise<void>;
}
