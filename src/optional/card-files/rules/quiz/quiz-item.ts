/** A multiple-choice question as it appears in its file. */

export const MAX_OPTIONS = 26;

export interface QuizOption {
  readonly text: string;
  /** The letter, number or ID that the file gives the option. */
  readonly label?: string | undefined;
  readonly explanation?: string | undefined;
}

export interface OptionColumn {
  readonly index: number;
  readonly label?: string | undefined;
}

/** Where a table's rows have their options and answer key. */
export interface QuizColumns {
  /** The column that lists all the options, or -1 if they have a column each. */
  readonly list: number;
  readonly options: readonly OptionColumn[];
  /** The columns whose cells make up the answer key, such as "Correct 1" and "Correct 2". There may be none. */
  readonly keys: readonly number[];
}

/** Every layout is parsed into this shape, so that only `correct-options.ts` decides which options are correct. */
export interface QuizItem {
  readonly options: readonly QuizOption[];
  /** The answer key: the correct options' texts, letters or numbers, or a flag for each option, which may be empty. */
  readonly key: readonly string[];
  /** The name of the key's column or field, for asking the learner about it. */
  readonly keyName: string;
  /**
   * What the key is, if the file says: `positions` under a name such as "correctIndex", or `flags` inside the options.
   * `doubtfulFlags` have a name that doesn't say whether they mark the correct options.
   */
  readonly keyType?: 'positions' | 'flags' | 'doubtfulFlags' | undefined;
}

export const hasOwnFlags = ({ keyType }: QuizItem): boolean => keyType === 'flags' || keyType === 'doubtfulFlags';

export const listKeyValues = ({ key }: QuizItem): readonly string[] => key.filter(Boolean);

/** Adds the key to a list of wrong options. They're sorted, so that the correct one's position doesn't give it away. */
export function addCorrectOptions(item: QuizItem): QuizItem {
  const correctOptions: readonly QuizOption[] = listKeyValues(item).map((text) => ({ text }));
  const options = [...item.options, ...correctOptions]
    .filter(({ text }) => text !== '')
    .sort((a, b) => a.text.localeCompare(b.text, 'en', { numeric: true }));
  return {
    options: options.map((option) => ({ ...option, label: undefined })),
    key: options.map((option) => String(correctOptions.includes(option))),
    keyName: item.keyName,
    keyType: 'flags',
  };
}
