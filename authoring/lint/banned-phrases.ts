/** A phrase that the course avoids. The pattern is matched against plain text, without code and citations. */
export interface BannedPhrase {
  readonly pattern: RegExp;
  readonly reason: string;
}

/** Phrases to avoid anywhere in the course. */
export const bannedPhrases: readonly BannedPhrase[] = [
  { pattern: /!/, reason: 'no exclamation marks' },
  { pattern: /\boops\b/i, reason: 'no “Oops”' },
  { pattern: /\bsimply\b/i, reason: 'no “simply”' },
  { pattern: /\bobviously\b/i, reason: 'no “obviously”' },
  { pattern: /\bof course\b/i, reason: 'no “of course”' },
  { pattern: /\bneedless to say\b/i, reason: 'no “needless to say”' },
  { pattern: /\bas everyone knows\b/i, reason: 'no “as everyone knows”' },
];

/**
 * Phrases to avoid in a question's options, because they give the answer away or test careful reading rather than
 * knowledge.
 */
export const bannedOptionPhrases: readonly BannedPhrase[] = [
  {
    pattern: /\b(all|none|both|any|neither) of (the above|these|them|the (other )?options)\b/i,
    reason: 'no “all of the above” or similar options',
  },
  { pattern: /\bboth a and b\b/i, reason: 'no “both A and B”' },
  { pattern: /\balways\b/i, reason: 'no “always” in an option' },
  { pattern: /\bnever\b/i, reason: 'no “never” in an option' },
];

/**
 * Phrases to avoid in the sentences of a case's design, because a hint of doubt points at the flaw. `bannedPhrases`
 * already has "simply".
 */
export const bannedDesignPhrases: readonly BannedPhrase[] = [
  { pattern: /\bassum(e|es|ed|ing)\b/i, reason: 'no “assumes” in a design; say what the system does' },
  { pattern: /\bshould(n[’']t)?\b/i, reason: 'no “should” in a design; say what the system does' },
];

/** Regex alternatives for words that are already negative, so putting "not" before one makes a double negative. */
const NEGATIVE_WORDS =
  'unlikely|unsafe|unable|unavailable|unreachable|unrelated|uncommon|unreliable|unaware|unknown|unusual|impossible|improbable|incorrect|invalid|inconsistent|without|nothing|never|none|no';

/** Phrases to avoid in both the prompt and the options of a question. */
export const doubleNegatives: readonly BannedPhrase[] = [
  { pattern: new RegExp(`\\b(not|cannot|n[’']t) (${NEGATIVE_WORDS})\\b`, 'i'), reason: 'no double negative' },
  { pattern: /\b(can ?not|n[’']t) not\b/i, reason: 'no double negative' },
  { pattern: /\b(never|not) fails? to\b/i, reason: 'no double negative' },
];

/**
 * Matches a question that asks which statement is not true. The options of such a question mustn't contain a negation.
 * "Which is this, but not that?" doesn't match, because it asks for something that is true.
 */
export const NEGATIVE_QUESTION_PATTERN = /\bwhich\b[^.?]*(?<!\b(but|and) )(\bnot\b|\bexcept\b|n[’']t\b)[^.?]*\?/i;
export const NEGATION_PATTERN = /\b(not|no|cannot|nothing|nobody|without)\b|n[’']t\b/i;
