import type { VNode } from 'preact';
import type { ArrangedChoices } from '#study/assessment/item-rules.ts';
import type { AnswerForm } from '#study/assessment/response.ts';
import type { Item } from '#content/questions/item.ts';
import type { AnswerDraft } from './answer-draft.ts';

export interface AnswerProps<OfKind extends Item> {
  readonly item: OfKind;
  readonly shown: ArrangedChoices;
  readonly draft: AnswerDraft;
  readonly onChange: (part: Partial<AnswerDraft>) => void;
  /** Goes on from a typed answer, when the learner presses Enter. */
  readonly onSubmit?: (() => void) | undefined;
  /** Once the answer is given, every part says why it is right or wrong. */
  readonly isAnswered: boolean;
  /** The id of the words that name the controls. They do not repeat the question, which has just been heard. */
  readonly labelledBy: string;
}

/** Why a wrong answer is wrong. All texts are markup. */
export interface WrongAnswerReasons {
  /** What the learner chose wrongly, each with its own reason if it has one. */
  readonly mistakes: readonly { readonly text: string; readonly why?: string | undefined }[];
  /** The reasons for those parts of the right answer that the learner missed. */
  readonly corrections: readonly string[];
}

/** How items of one kind are drawn, and how their answer is put together. */
export interface ItemRenderer<OfKind extends Item, Answer extends AnswerForm> {
  /** Lets the learner answer the question, and explains the answer afterwards. */
  readonly Answer: (props: AnswerProps<OfKind>) => VNode;
  /** The answer that the draft amounts to, or `undefined` while something is missing. */
  readonly answerIn: (draft: AnswerDraft, item: OfKind) => Answer | undefined;
  /** The parts of the right answer, as markup. A screen reader says them with the verdict on a wrong answer. */
  readonly rightAnswer?: (item: OfKind) => readonly string[];
  /** A screen reader says these with the verdict on a wrong answer too. */
  readonly reasons?: (item: OfKind, draft: AnswerDraft) => WrongAnswerReasons;
  /** Changes the draft when the learner taps a part in the diagram. Only kinds whose options can be its rows need this. */
  readonly press?: (draft: AnswerDraft, part: string) => Partial<AnswerDraft>;
  /** Stands between the question and its answers. */
  readonly Diagram?: (props: AnswerProps<OfKind>) => VNode;
  /** If the prompt is not a question by itself, it is drawn by `Prompt` below this heading. */
  readonly below?: { readonly heading: string; readonly Prompt: (props: AnswerProps<OfKind>) => VNode };
}
