import type { Random } from '#base/random.ts';
import type { Item } from '#content/questions/item.ts';
import type { AnswerForm } from './response.ts';

export type ItemKind = Item['kind'];

/** A part of an item as the learner sees it, with nothing that tells whether it is right. */
export interface ItemChoice {
  readonly id: string;
  readonly text: string;
}

export interface ArrangedChoices {
  /** The options, the steps to put in order, or the right sides to match, in the order in which they are shown. */
  readonly parts: readonly ItemChoice[];
  /** The options of each blank, by its id, if the item has blanks. */
  readonly blanks: Readonly<Record<string, readonly ItemChoice[]>>;
}

/** How items of one kind are shuffled and marked. */
export interface ItemRules<OfKind extends Item, Answer extends AnswerForm> {
  /** Leave this out if the item has no parts to choose from. */
  readonly arrange?: (item: OfKind, random: Random) => Partial<ArrangedChoices>;
  /** How much of the answer is right, from 0 to 1. */
  readonly score: (item: OfKind, answer: Answer) => number;
}

/** What authors and tests need to know about one kind. It is not part of the rules, so that no page downloads it. */
export interface ItemAuthoring<OfKind extends Item, Answer extends AnswerForm> {
  /** An item for the tests, without the fields that all kinds have. */
  readonly sample: Omit<OfKind, keyof Item>;
  /** A right or a wrong answer to any item of this kind. */
  readonly answer: (item: OfKind, isRight: boolean) => Answer;
  /** Usually, exactly one option of a list is right. */
  readonly hasMultipleCorrect?: true;
  /** Mistakes that an author can make only with this kind. `authoring/lint/options.ts` finds those of all kinds. */
  readonly errors?: (item: OfKind) => readonly ItemError[];
}

export interface ItemError {
  /** The field of the item that is wrong, as in `options[2].text`. */
  readonly path: string;
  readonly reason: string;
}
