/** A newer file is often chosen without its pictures, which must not take them from the cards that have them. */
import type { IncomingCard } from '#study/card-files/file-card.ts';
import { findImageIds } from '#content/own-cards/card-images.ts';
import { plainTextToMarkdown } from '#content/own-cards/markdown-escapes.ts';
import type { SideName, SideTexts } from './import-history.ts';

const PICTURE = /!\[[^[\]]*\]\(image:([0-9a-f]{32})\)/g;

export interface RestoreImagesResult {
  readonly card: IncomingCard;
  /** How many pictures were put back. */
  readonly kept: number;
}

/** `last` is what the file said last time. Call this only for a card that names a picture which is missing now. */
export function restoreMissingImages(card: IncomingCard, last: SideTexts): RestoreImagesResult {
  const { text } = card;
  const shown = new Set(findImageIds(`${text.prompt} ${text.answer}`));
  const isGone = (id = ''): boolean => !shown.has(id);
  const goneFrom = (side: SideName): readonly string[] =>
    Array.from(last[side].matchAll(PICTURE)).flatMap(([picture, id]) => (isGone(id) ? picture : []));
  const kept = goneFrom('prompt').length + goneFrom('answer').length;
  if (kept === 0) return { card, kept };
  const restored = (side: SideName): string => {
    const now = text.markup === '' ? plainTextToMarkdown(text[side]) : text[side];
    const gone = goneFrom(side);
    if (gone.length === 0) return now;
    const rest = last[side].replaceAll(PICTURE, (picture, id: string) => (isGone(id) ? '' : picture));
    const isOtherwiseSame = rest.replaceAll(/\s/g, '') === now.replaceAll(/\s/g, '');
    return isOtherwiseSame ? last[side] : [now, ...gone].join('\n\n').trimStart();
  };
  const withPictures = { ...text, markup: 'markdown' as const, prompt: restored('prompt'), answer: restored('answer') };
  return { card: { ...card, text: withPictures }, kept };
}
