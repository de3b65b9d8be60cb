/** An option such as “Neither of them” only makes sense below the options that it refers to. */
interface OptionWithText {
  readonly text: string;
}

const BOTH_OR_NEITHER = '(?:(?:In|On|At|From|With) (?:both|neither|either)|Both|Neither|Either)';
const QUANTIFIER = '(?:Both|Neither|Either|None|All|Any|Each)';
const THE_OTHERS = '(?:these|them|those|the (?:two|three|four|others))';
const WORD = '(?: \\w+)';
const CLAUSE_END = '(?:,|$)';

const REFERRING_PATTERNS = [
  // For example, "Both", "Neither request" or "On either server".
  new RegExp(`^${BOTH_OR_NEITHER}${WORD}?${CLAUSE_END}`),
  // For example, "None of these" or "All of the three".
  new RegExp(`^${QUANTIFIER}${WORD}? of ${THE_OTHERS}${WORD}{0,2}${CLAUSE_END}`),
  /^(?:Either (?:can|may)|None is) /,
];

/** This goes by the wording rather than by a flag, so that it also works for drills and older courses. */
export const refersToOtherOptions = ({ text }: OptionWithText): boolean =>
  REFERRING_PATTERNS.some((pattern) => pattern.test(text));

/** Moves the options that refer to the others to the end, and otherwise keeps the order. */
export const moveReferringOptionsLast = <Option extends OptionWithText>(options: readonly Option[]): Option[] =>
  options.toSorted((a, b) => Number(refersToOtherOptions(a)) - Number(refersToOtherOptions(b)));
