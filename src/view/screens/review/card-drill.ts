import type { Item } from '#content/questions/item.ts';

/** Questions that a review asks in place of a card. */
export interface CardDrill {
  readonly card: string;
  /** One drill, one of a check's questions, or every question about the card that the learner has missed. */
  readonly items: readonly (Item & { readonly module: string })[];
  readonly kind: 'drill' | 'question' | 'missed';
}
