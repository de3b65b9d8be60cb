/** Which card of its text a card is: the number of a gap, or a direction. */
export type CardVariant = number | 'front' | 'back';

/** The ids of the course have no dots, so they never collide with these. `key` names the text. */
export const ownCardId = (key: string, part: CardVariant): string => `own.${key}.${part}`;

export const isOwnCardId = (id: string): boolean => id.startsWith('own.');

export const getOwnCardKey = (id: string): string => id.slice('own.'.length, id.lastIndexOf('.'));

export function getOwnCardVariant(id: string): CardVariant {
  const part = id.slice(id.lastIndexOf('.') + 1);
  return part === 'front' || part === 'back' ? part : Number(part);
}

/** In an export, the guid of a text is this followed by its key, so that an import recognises the text. */
export const OWN_CARD_GUID_PREFIX = 'quorum-own.';
