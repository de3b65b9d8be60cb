/** The numeric limits that the lint rules enforce. */

/** An inclusive range. Without `most`, there's no upper limit. */
export interface AmountRange {
  readonly least: number;
  readonly most?: number | undefined;
}

const between = (least: number, most: number): AmountRange => ({ least, most });

/** The combined word count of a figure's question, options and outcome. */
export const FIGURE_WORD_RANGE: AmountRange = between(0, 200);

/** The word count of a screen's prose. */
export const SCREEN_WORD_RANGE = between(0, 250);

/**
 * The word count of an answer in a worked example: enough to give a reason, but short enough for learners to compare
 * with their own answer.
 */
export const EXAMPLE_ANSWER_WORD_RANGE = between(40, 70);

/** The maximum lengths of the text that opens a puzzle round, so that it fits above the board on a phone. */
export const ROUND_OPENING_LIMITS = { situationWords: 35, goalWords: 12, guessCharacters: 72 } as const;

/** Each deeper section must end with at least this many questions. */
export const MIN_ITEMS_PER_DEEPER_SECTION = 2;

export const MIN_ITEMS_PER_OBJECTIVE = 4;
export const MIN_ITEMS_PER_KEY_CONCEPT = 4;
/** At least this fraction of each bank must apply knowledge to a situation, rather than test recall. */
export const MIN_APPLIED_ITEM_SHARE = 0.5;

/** One card says too little about how well a learner knows a concept, so there must be at least two. */
export const MIN_CARDS_PER_KEY_CONCEPT = 2;
/**
 * If a key concept belongs to a module that has no lessons yet, learners only have the concept's page, so it needs more
 * cards.
 */
export const MIN_CARDS_PER_OUTLINE_CONCEPT = 6;

/**
 * The maximum share of single-choice questions in which the longest option is correct. Like the next two limits, it
 * stops learners from scoring well by guessing.
 */
export const MAX_LONGEST_CORRECT_SHARE = 0.4;
/** Always picking the longest option, or always the shortest, must score less than this. */
export const LENGTH_GUESS_SCORE_LIMIT = 0.45;
/** Always picking the option with the most words from its section, or the fewest, must score less than this. */
export const WORD_GUESS_SCORE_LIMIT = 0.5;
/**
 * In a bank with only a few single-choice questions, a guesser often reaches those scores by luck. So a bank with
 * `least` to `most` of them gets the higher score limit `guessScoreLimit`, and a smaller one isn't tested.
 */
export const SMALL_BANK_LIMITS = { least: 5, most: 15, guessScoreLimit: 0.7 } as const;

/** The word count of a sentence in a case's design. */
export const CASE_SENTENCE_WORD_RANGE = { least: 12, most: 17 } as const;
/** A whole procedure needs more room, so `count` sentences of a design may have up to this many `words`. */
export const LONG_CASE_SENTENCE_LIMITS = { count: 2, words: 24 } as const;
/** The limits on a course's cases taken together. A design has six possible answers, so chance scores a sixth. */
export const CASE_BANK_LIMITS = {
  /** With fewer pairs, luck decides most of these shares, so they aren't checked. */
  minPairs: 10,
  /** The share of all designs that are sound. */
  soundShare: { least: 1 / 6, most: 1 / 3 },
  /** The share of all flaws that are in each of the five positions. */
  positionShare: { least: 0.1, most: 1 / 3 },
  /** The share of all designs that a guesser may get right by their wording. */
  maxGuessShare: 0.3,
} as const;

export const isInAmountRange = (value: number, range: AmountRange): boolean =>
  range.least <= value && value <= (range.most ?? Infinity);
export const formatAmountRange = ({ least, most }: AmountRange): string =>
  most === undefined ? `at least ${least}` : least === 0 ? `at most ${most}` : `${least} to ${most}`;
