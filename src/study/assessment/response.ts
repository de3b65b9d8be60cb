/**
 * The forms that an answer can take in the log. Each answer uses one of them, and several kinds of item can share a
 * form. If a new kind needs another form, add it here, and the compiler will point you to the other places to update.
 */
export interface AnswerForms {
  /** The ID of the chosen option, or the IDs of all the chosen options. */
  readonly chosen: string | readonly string[];
  /** The IDs of all the steps, in the order that the learner put them in. */
  readonly order: readonly string[];
  /** Maps each pair's ID to the ID of the pair or spare whose right-hand side was chosen for it. */
  readonly matches: Readonly<Record<string, string>>;
  readonly value: number;
  /** Maps each blank's ID to the ID of the chosen option. */
  readonly filled: Readonly<Record<string, string>>;
}

export type AnswerForm = { [Form in keyof AnswerForms]: Pick<AnswerForms, Form> }[keyof AnswerForms];

/** Every form that this version knows. The log may contain others, written by a newer version. */
export const answerForms: { readonly [Form in keyof AnswerForms]: true } = {
  chosen: true,
  order: true,
  matches: true,
  value: true,
  filled: true,
};

/** How sure learners said they were before they saw the answer. This never affects the score. */
export type Confidence = 'guess' | 'think' | 'sure';

export const confidences: readonly Confidence[] = ['guess', 'think', 'sure'];

/** `isRight` is only true for a fully correct answer. `score`, from 0 to 1, is shown as partial credit. */
export interface MarkResult {
  readonly isRight: boolean;
  readonly score: number;
}
