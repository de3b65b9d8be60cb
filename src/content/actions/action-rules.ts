/** What pages have to know about an action, which is the thing that a reader does in a step. */
import type { Run } from '#content/figures/figure.ts';
import type { PictureChange } from '#content/figures/picture.ts';
import type { Block } from '#content/lessons/section.ts';
import type { StepAction, PointTarget } from '#content/lessons/step.ts';

/** `Answer` has whatever shape the action needs, because only its own files look into it. */
export interface ActionRules<Asked extends StepAction, Answer> {
  /** `null` if readers judge themselves. Such a step has no `text`, no `why` and no verdict. */
  readonly marking: Marking<Asked, Answer> | null;
  readonly describe: (ask: Asked) => ActionDescription;
  /** Every way in which the action can change the picture, so that the picture can leave room for all of them. */
  readonly changes?: (ask: Asked) => readonly PictureChange[];
  /** What can be tapped in the picture. */
  readonly targets?: (ask: Asked) => readonly PointTarget[];
  /** Only for an action that a text can hold as a block too. The search and the content check then see that block. */
  readonly asBlock?: (ask: Asked, id: string) => Block;
}

export interface Marking<Asked extends StepAction, Answer> {
  /** A right answer. The step shows it to a reader who asks for it or has followed a link there. */
  readonly solution: (ask: Asked) => Answer;
  readonly isRight: (ask: Asked, answer: Answer) => boolean;
  readonly mistake: (ask: Asked, answer: Answer) => MistakeFeedback;
  /** Whether one miss leaves nothing else to try, so that the step goes straight on to the right answer. */
  readonly hasOneTry?: (ask: Asked) => boolean;
  /** The answer as a short text for the log. It must not be empty, and its form must not change after a release. */
  readonly toLog: (answer: Answer) => string;
  /** The log may hold an answer from before the step was edited, so this and the widget have to bear any text. */
  readonly fromLog: (choice: string, isRight: boolean) => Answer;
  /** What the reader picks from, if the answer is picked from a list. */
  readonly options?: (ask: Asked) => readonly StepOption[];
}

/** The reply to a wrong answer. It must not give the right one away, because the question stays open. */
export interface MistakeFeedback {
  /** What would happen, and why, as markup. */
  readonly why: string | undefined;
  /** How it plays out in the picture. */
  readonly change?: PictureChange | undefined;
}

export interface StepOption {
  readonly id: string;
  readonly text: string;
  readonly isRight?: boolean | undefined;
  readonly why?: string | undefined;
  readonly picture?: PictureChange | undefined;
}

/** An action with its answer, as the one page, the printout and the search tell it. */
export interface ActionDescription {
  /** The right answer as markup, with a full stop. The verdict says it too. Empty if readers judge themselves. */
  readonly answer: string;
  /** What a good answer contains, if readers judge themselves. */
  readonly points?: readonly { readonly id: string; readonly text: string }[];
  /** How the right answer changes the picture, before the step's `after` does. */
  readonly change?: PictureChange | undefined;
  /** A run that is drawn below the words. */
  readonly diagram?: { readonly title: string; readonly run: Run };
}
