export interface AmountRange {
  readonly least: number;
  readonly most?: number | undefined;
}

const between = (least: number, most: number): AmountRange => ({ least, most });

/** How many words the question, the options and the outcome of a figure have together. */
export const FIGURE_WORD_RANGE: AmountRange = between(0, 200);

/** How many words of prose a screen has. */
export const SCREEN_WORD_RANGE = between(0, 250);

/**
 * How many words an answer in a worked example has: enough to give a reason, but short enough to compare with one's own
 * answer.
 */
export const EXAMPLE_ANSWER_WORD_RANGE = between(40, 70);

/** How long the texts that open a puzzle's round can be, so that they fit above its board on a phone. */
export const ROUND_OPENING_LIMITS = { situationWords: 35, goalWords: 12, guessCharacters: 72 } as const;

/** How many questions each deeper section asks at its end, at least. */
export const MIN_ITEMS_PER_DEEPER_SECTION = 2;

export const MIN_ITEMS_PER_OBJECTIVE = 4;
export const MIN_ITEMS_PER_KEY_CONCEPT = 4;
/** At least this share of each bank must be scenarios or predictions. */
export const MIN_APPLIED_ITEM_SHARE = 0.5;

/** One card says too little about how well a learner knows a concept, so there must be at least two. */
export const MIN_CARDS_PER_KEY_CONCEPT = 2;
/**
 * If a key concept belongs to a module without readings yet, learners only have the concept's page, so it needs more
 * cards.
 */
export const MIN_CARDS_PER_OUTLINE_CONCEPT = 6;

/**
 * The highest scores that somebody without any knowledge may reach, by going for the length of the options or for
 * familiar words.
 */
export const MAX_LONGEST_CORRECT_SHARE = 0.4;
export const LENGTH_GUESS_SCORE_LIMIT = 0.45;
export const WORD_GUESS_SCORE_LIMIT = 0.5;
/**
 * A guesser often reaches those scores by luck if there are only a few questions with one right option. Such a bank gets a
 * higher limit, and an even smaller one isn't tested.
 */
export const SMALL_BANK_LIMITS = { least: 5, most: 15, guessBelow: 0.7 } as const;

export const isInAmountRange = (value: number, range: AmountRange): boolean =>
  range.least <= value && value <= (range.most ?? Infinity);
export const formatAmountRange = ({ least, most }: AmountRange): string =>
  most === undefined ? `at least ${least}` : least === 0 ? `at most ${most}` : `${least} to ${most}`;
