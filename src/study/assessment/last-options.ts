/** An option such as “Neither of them” only makes sense below the options that it refers to. */
interface Worded {
  readonly text: string;
}

const BOTH_OR_NEITHER = '(?:(?:In|On|At|From|With) (?:both|neither|either)|Both|Neither|Either)';
const HOW_MANY = '(?:Both|Neither|Either|None|All|Any|Each)';
const THE_OTHERS = '(?:these|them|those|the (?:two|three|four|others))';
const WORD = '(?: \\w+)';
const CLAUSE_END = '(?:,|$)';

const referring = [
  new RegExp(`^${BOTH_OR_NEITHER}${WORD}?${CLAUSE_END}`),
  new RegExp(`^${HOW_MANY}${WORD}? of ${THE_OTHERS}${WORD}{0,2}${CLAUSE_END}`),
  /^(?:Either (?:can|may)|None is) /,
];

/** The wording decides, so that it also holds for drills and for courses that were written earlier. */
export const refersToOtherOptions = ({ text }: Worded): boolean => referring.some((pattern) => pattern.test(text));

/** Moves the options that refer to the others to the end, and keeps the order otherwise. */
export const moveReferringOptionsLast = <Option extends Worded>(options: readonly Option[]): Option[] =>
  options.toSorted((one, other) => Number(refersToOtherOptions(one)) - Number(refersToOtherOptions(other)));
