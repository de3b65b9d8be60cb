/** A multiple-choice question, as its file has it. */

export interface QuizOption {
  readonly text: string;
  /** The letter, number or ID that the file gives it. */
  readonly label?: string | undefined;
  readonly isCorrect?: boolean;
  readonly explanation?: string | undefined;
}

export interface QuizItem {
  readonly options: readonly QuizOption[];
  /** The texts, letters or numbers by which the file names the correct options. */
  readonly key: readonly string[];
  /** Whether the key's name says that it's a position, as "correctIndex" does. */
  readonly isIndex: boolean;
}
