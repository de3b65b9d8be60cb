import type { VNode } from 'preact';
import type { ArrangedChoices } from '#study/assessment/item-rules.ts';
import type { AnswerForm } from '#study/assessment/response.ts';
import type { Item } from '#content/questions/item.ts';
import type { AnswerDraft } from './answer-draft.ts';

export interface AnswerProps<KindOfItem extends Item> {
  readonly item: KindOfItem;
  /** The item's choices, in the order in which they're displayed. */
  readonly shown: ArrangedChoices;
  readonly draft: AnswerDraft;
  readonly onChange: (change: Partial<AnswerDraft>) => void;
  /** Called when the learner presses Enter in a typed answer. */
  readonly onSubmit?: (() => void) | undefined;
  /** Once the question is answered, each choice explains why it's correct or wrong. */
  readonly isAnswered: boolean;
  /** The ID of the controls' accessible label. It doesn't repeat the question, which has just been read out. */
  readonly labelledBy: string;
}

/** Explains why an answer is wrong. All the strings are markup. */
export interface WrongAnswerReasons {
  /** The learner's wrong choices, each with its explanation if it has one. */
  readonly mistakes: readonly { readonly text: string; readonly why?: string | undefined }[];
  /** The explanations for the parts of the correct answer that the learner missed. */
  readonly corrections: readonly string[];
}

/** Defines how one kind of item is rendered, and how its answer is built from a draft. */
export interface ItemRenderer<KindOfItem extends Item, Answer extends AnswerForm> {
  /** Lets the learner answer the question, and explains the answer afterwards. */
  readonly Answer: (props: AnswerProps<KindOfItem>) => VNode;
  /** Converts the draft to an answer, or returns `undefined` if it's incomplete. */
  readonly draftToAnswer: (draft: AnswerDraft, item: KindOfItem) => Answer | undefined;
  /** The parts of the correct answer, as markup. A screen reader reads them with the verdict on a wrong answer. */
  readonly getCorrectAnswer?: (item: KindOfItem) => readonly string[];
  /** Explains a wrong answer. A screen reader reads this with the verdict too. */
  readonly reasons?: (item: KindOfItem, draft: AnswerDraft) => WrongAnswerReasons;
  /**
   * Returns the change to the draft when the learner taps a row in the diagram. `part` is the ID of that row's option.
   * Only kinds whose options can be rows need this.
   */
  readonly applyRowTap?: (draft: AnswerDraft, part: string) => Partial<AnswerDraft>;
  /** Rendered between the question and the answer controls. */
  readonly Diagram?: (props: AnswerProps<KindOfItem>) => VNode;
  /** For a prompt that isn't itself a question: `heading` takes its place, and `Prompt` renders it underneath. */
  readonly separatePrompt?: { readonly heading: string; readonly Prompt: (props: AnswerProps<KindOfItem>) => VNode };
}
