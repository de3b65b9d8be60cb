/**
 * One card text can produce several cards, and the variant says which: a cloze number, `front` for the card that asks
 * the prompt, or `back` for the reversed card.
 */
export type CardVariant = number | 'front' | 'back';

/** `key` identifies the card text. The course's card IDs have no dots, so they never collide with these. */
export const ownCardId = (key: string, variant: CardVariant): string => `own.${key}.${variant}`;

export const isOwnCardId = (id: string): boolean => id.startsWith('own.');

/** Returns the `key` that was passed to `ownCardId`. */
export const getOwnCardKey = (id: string): string => id.slice('own.'.length, id.lastIndexOf('.'));

export function getOwnCardVariant(id: string): CardVariant {
  const variant = id.slice(id.lastIndexOf('.') + 1);
  return variant === 'front' || variant === 'back' ? variant : Number(variant);
}

/** An exported card text's GUID is this prefix followed by its key, so that an import can recognise it. */
export const OWN_CARD_GUID_PREFIX = 'quorum-own.';
