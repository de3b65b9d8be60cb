/** Lists the ways in which each answer key could be read. `correct-options.ts` chooses among them. */
import { isFlag, isTicked, listMarks, MAX_MARKS } from './flags.ts';
import { findLetterPosition, LABEL_PREFIX_PATTERN } from './option-labels.ts';
import { hasOwnFlags, listKeyValues, type QuizOption, type QuizItem } from './quiz-item.ts';
import { parseOptionLabel } from './quiz-names.ts';

const referenceNotations = ['label', 'text', 'fromZero', 'fromOne'] as const;
/**
 * What an answer key's values are: option labels (such as "B"), option texts, positions counted from 0 or from 1, or a
 * flag for each option.
 */
export type AnswerKeyNotation = (typeof referenceNotations)[number] | 'flags';

/** The options that are correct if the answer key is read in this notation. Only flags can leave them all wrong. */
export interface QuizSolution {
  readonly notation: AnswerKeyNotation;
  readonly options: readonly QuizOption[];
}

/** The ways in which an item's key can be read. */
export interface KeyReading {
  readonly item: QuizItem;
  /** The solutions if the key refers to the correct options. */
  readonly references: readonly QuizSolution[];
  /** Each option's mark, if the key could be flags. It's empty for flags that don't line up with the options. */
  readonly flags?: readonly string[];
}

/** The whole file decides about keys such as "ja, nein" and "0100", which only might be flags. */
export function listKeyReadings(items: readonly QuizItem[]): readonly KeyReading[] {
  const readings = items.map(readKey);
  const keyedReadings = readings.filter(({ item }) => !hasOwnFlags(item) && listKeyValues(item).length > 0);
  const flagReadings = keyedReadings.filter(({ references, flags }) => flags && references.length === 0);
  const isFlagFile =
    flagReadings.length > keyedReadings.length / 2 &&
    listMarks(flagReadings.flatMap(({ flags = [] }) => flags).filter((flag) => !isFlag(flag))).length <= MAX_MARKS;
  return readings.map((reading) => {
    const { item, references, flags } = reading;
    if (hasOwnFlags(item) || (!flags && !isFlagFile)) return reading;
    const values = splitKey(item.key);
    if (!isFlagFile) return flags?.length === values.length && flags.every(isFlag) ? reading : { item, references };
    if (flags) return { item, references: [], flags };
    // Among flags, "0, 1" for three options has lost a flag, so it doesn't mean the first two.
    const isIncomplete = values.every(isFlag) && references.every(({ notation }) => notation !== 'text');
    return isIncomplete ? { item, references: [], flags: [] } : reading;
  });
}

function readKey(item: QuizItem): KeyReading {
  const { key, options } = item;
  if (hasOwnFlags(item)) return { item, references: [], flags: key };
  const wholeKeySolutions = matchKeys(listKeyValues(item), item);
  if (wholeKeySolutions.length > 0 && key.length === 1 && options.length > 1 && !/^0\d/.test(key[0] ?? '')) {
    return { item, references: wholeKeySolutions };
  }
  const values = splitKey(key);
  const references = wholeKeySolutions.length > 0 ? wholeKeySolutions : matchKeys(values.filter(Boolean), item);
  const flags = values.length === 1 && /^[01tfyn]+$/i.test(values[0] ?? '') ? (values[0] ?? '').split('') : values;
  const hasFlagForEachOption =
    flags.length > options.findLastIndex(({ text }) => text !== '') && !flags.slice(options.length).some(isTicked);
  if (!hasFlagForEachOption || !flags.some(Boolean)) return { item, references };
  if (!flags.every(isFlag)) {
    return references.length === 0 && listMarks(flags).length <= 2 ? { item, references, flags } : { item, references };
  }
  // A list of positions has no gaps, and "false, true" doesn't mean that both "True" and "False" are correct.
  const isPlausible = ({ notation, options: { length } }: QuizSolution): boolean =>
    notation === 'text' ? length < options.length : flags[0] !== '' && flags === values;
  return { item, references: references.filter(isPlausible), flags };
}

/** A cell may name several options, as in "AC" or "A, C", or list their flags, as in "1 0 1" or "[1,0,1]". */
const splitKey = (key: readonly string[]): readonly string[] =>
  key
    .map((value) => value.normalize('NFKC').replace(/^\[(.*)\]$/s, '$1'))
    .map((value) => (/^[\d ]+$/.test(value) ? value.replaceAll(/ +/g, ',') : value))
    .flatMap((value) => value.split(/^[A-H]{2,4}$/.test(value) ? '' : /[,;|&\n]| and /))
    .map((value) => value.trim());

/** A notation only fits if it finds a different, non-empty option for every one of the keys. */
const matchKeys = (keys: readonly string[], item: QuizItem): readonly QuizSolution[] =>
  referenceNotations.flatMap((notation) => {
    if (keys.length === 0 || keys.length > item.options.length) return [];
    const options = keys
      .flatMap((key) => optionFindersByNotation[notation](key, item) ?? [])
      .filter(({ text }) => text !== '');
    return new Set(options).size === keys.length ? { notation, options } : [];
  });

const normaliseOptionText = (text: string): string => text.replace(LABEL_PREFIX_PATTERN, '').toLowerCase();

/** "B", "b)" and "Option B" are the same label, but "-1" isn't "1", and "C++" isn't "C". */
const normaliseLabel = (text: string): string =>
  /^\(?(\p{L})[.):]?$/u.exec(text)?.[1]?.toLowerCase() ??
  ((/^\(?\w[\w ]*[.):]?$/.test(text) && parseOptionLabel(text)) || text);

const optionFindersByNotation: Readonly<
  Record<(typeof referenceNotations)[number], (key: string, item: QuizItem) => QuizOption | undefined>
> = {
  label(key, { options }) {
    const keyLabel = normaliseLabel(key);
    const hasPrefixes = options.every(({ text }) => LABEL_PREFIX_PATTERN.test(text));
    const labels = options.map(({ label, text }) =>
      normaliseLabel(label ?? (hasPrefixes ? (LABEL_PREFIX_PATTERN.exec(text)?.[1] ?? '') : '')),
    );
    // If no option is labelled with a letter, "a" means the first option, "b" the second, and so on.
    const position = labels.some((label) => findLetterPosition(label) >= 0) ? -1 : findLetterPosition(keyLabel);
    return options[position >= 0 ? position : labels.indexOf(keyLabel)];
  },
  text: (key, { options, keyType }) =>
    keyType === 'positions'
      ? undefined
      : (options.find(({ text }) => text === key) ??
        options.find(({ text }) => normaliseOptionText(text) === normaliseOptionText(key))),
  // Both kinds of position may be written as a decimal, such as "2.0".
  fromZero: (key, { options }) => (/^\d+(?:\.0)?$/.test(key) ? options[Number(key)] : undefined),
  fromOne: (key, { options }) =>
    /^\d+(?:\.0)?$/.test(normaliseLabel(key)) ? options[Number(normaliseLabel(key)) - 1] : undefined,
};
