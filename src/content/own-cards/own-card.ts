/**
 * The cards that learners write or import. A `CardText` produces one card, or two if it's also asked in reverse, or one
 * for each cloze number. Each of these cards has its own schedule.
 */
import { findClozeNumbers } from './clozes.ts';
import type { CardVariant } from './own-card-id.ts';

export interface CardText {
  /**
   * The format of both sides. An empty string means plain text with line breaks, where the only syntax is `code` and
   * fenced code blocks. Clozes (`clozes.ts`) are parsed first, so they work the same way in both formats.
   */
  readonly markup: '' | 'markdown';
  readonly prompt: string;
  /** If the prompt has clozes, this is an optional note that's shown with the answer. */
  readonly answer: string;
  /** Whether there's also a card that asks in reverse, from answer to prompt. */
  readonly isReversed: boolean;
  /** Tags can't contain spaces. */
  readonly tags: readonly string[];
  /** The ID of a course concept, or an empty string. */
  readonly concept: string;
  /** The path of the page that the card was created from, or an empty string. */
  readonly place: string;
}

export interface OwnCard {
  readonly id: string;
  readonly text: CardText;
  readonly concept: string;
  /** The ID of the concept's module, or an empty string. */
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

/** Lists a prompt's cloze numbers, or just `front` if it has none. The reversed card isn't included. */
export function listPromptVariants(prompt: string): readonly CardVariant[] {
  const numbers = findClozeNumbers(prompt);
  return numbers.length > 0 ? numbers : ['front'];
}

export const listCardVariants = ({ prompt, isReversed }: CardText): readonly CardVariant[] =>
  isReversed ? [...listPromptVariants(prompt), 'back'] : listPromptVariants(prompt);
