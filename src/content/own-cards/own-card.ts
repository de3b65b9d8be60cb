/**
 * The cards that learners write or import. One text gives one card, or two if it is also asked in reverse, or one for
 * each number of its gaps. Each of these cards has its own schedule.
 */
import { findClozeNumbers } from './clozes.ts';
import type { CardVariant } from './own-card-id.ts';

export interface CardText {
  /**
   * How both sides are written. Empty means plain text with line breaks, in which only `code` and fenced blocks of code
   * have a meaning. Gaps (`clozes.ts`) are found before either is read, so they are the same in both.
   */
  readonly markup: '' | 'markdown';
  readonly prompt: string;
  /** If the prompt has gaps, this is an optional remark that is shown with the answer. */
  readonly answer: string;
  readonly isReversed: boolean;
  /** Without spaces. */
  readonly tags: readonly string[];
  /** The id of a concept of the course, or empty. */
  readonly concept: string;
  /** The path of the page that the card was made from, or empty. */
  readonly place: string;
}

export interface OwnCard {
  readonly id: string;
  readonly text: CardText;
  readonly concept: string;
  /** The module of its concept, or empty. */
  readonly module: string;
}

export const emptyCardText: CardText = {
  markup: '',
  prompt: '',
  answer: '',
  isReversed: false,
  tags: [],
  concept: '',
  place: '',
};

/** The cards that a prompt gives by itself, without the one that asks in reverse. */
export function listPromptVariants(prompt: string): readonly CardVariant[] {
  const numbers = findClozeNumbers(prompt);
  return numbers.length > 0 ? numbers : ['front'];
}

export const listCardVariants = ({ prompt, isReversed }: CardText): readonly CardVariant[] =>
  isReversed ? [...listPromptVariants(prompt), 'back'] : listPromptVariants(prompt);
