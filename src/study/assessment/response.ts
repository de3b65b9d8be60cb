/**
 * The forms that an answer can have in the log. An answer is in one of them, and several kinds of item can share a form.
 * If a new kind needs another form, add it here, and the compiler leads you to the other places.
 */
export interface AnswerForms {
  /** The id of the chosen option, or the ids of all chosen options. */
  readonly chosen: string | readonly string[];
  /** The ids of all steps in the order in which the learner put them. */
  readonly order: readonly string[];
  /** Maps the id of each left side to the id of the pair or the spare whose right side was chosen. */
  readonly matches: Readonly<Record<string, string>>;
  readonly value: number;
  /** Maps the id of each blank to the id of the chosen option. */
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

/** Only a completely right answer counts. `score`, from 0 to 1, is shown as partial credit. */
export interface MarkResult {
  readonly isRight: boolean;
  readonly score: number;
}
