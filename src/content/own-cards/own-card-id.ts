/** Which card of its text a card is: the number of a gap, or a direction. */
export type CardPart = number | 'front' | 'back';

/** The ids of the course have no dots, so they never collide with these. `key` names the text. */
export const ownCardId = (key: string, part: CardPart): string => `own.${key}.${part}`;

export const isOwnCardId = (id: string): boolean => id.startsWith('own.');

export const keyOfOwnCard = (id: string): string => id.slice('own.'.length, id.lastIndexOf('.'));

export function partOfOwnCard(id: string): CardPart {
  const part = id.slice(id.lastIndexOf('.') + 1);
  return part === 'front' || part === 'back' ? part : Number(part);
}

/** In an export, the guid of a text is this followed by its key, so that an import recognises the text. */
export const guidPrefix = 'quorum-own.';
