import type { Random } from '#base/random.ts';
import type { Item } from '#content/questions/item.ts';
import type { AnswerForm } from './response.ts';

export type ItemKind = Item['kind'];

/** A choice as the learner sees it, without any fields that would reveal whether it's correct. */
export interface ItemChoice {
  readonly id: string;
  readonly text: string;
}

export interface ArrangedChoices {
  /** The options, the steps to put in order, or the right-hand sides to match, in display order. */
  readonly parts: readonly ItemChoice[];
  /** The options for each blank, by blank ID, if the item has blanks. */
  readonly blanks: Readonly<Record<string, readonly ItemChoice[]>>;
}

/** How items of one kind are shuffled and marked. */
export interface ItemRules<KindItem extends Item, Answer extends AnswerForm> {
  /** Puts the choices in display order. Omit it if the item has no choices. */
  readonly arrange?: (item: KindItem, random: Random) => Partial<ArrangedChoices>;
  /** Returns how much of the answer is correct, from 0 to 1. */
  readonly score: (item: KindItem, answer: Answer) => number;
}

/**
 * Helpers for authoring and testing one kind of item. They're separate from the rules so that no page downloads them.
 */
export interface ItemAuthoring<KindItem extends Item, Answer extends AnswerForm> {
  /** A sample item for tests, without the fields that all kinds share. */
  readonly sample: Omit<KindItem, keyof Item>;
  /** Builds a correct or a wrong answer to any item of this kind. */
  readonly answer: (item: KindItem, isRight: boolean) => Answer;
  /** Set if a list can have several correct options. By default, it must have exactly one. */
  readonly hasMultipleCorrect?: true;
  /**
   * Finds authoring errors that are specific to this kind. `authoring/lint/options.ts` finds those common to all kinds.
   */
  readonly findErrors?: (item: KindItem) => readonly ItemError[];
}

export interface ItemError {
  /** The path of the invalid field, as in `options[2].text`. */
  readonly path: string;
  readonly reason: string;
}
