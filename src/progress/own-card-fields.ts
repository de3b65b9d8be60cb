/** How the text of own cards is stored: as a writing of the kind `ownCard`, whose fields are all strings. */
import type { CardText } from '#content/own-card.ts';
import { textOf, type WritingRow } from './writing.ts';

export const cardTextOf = (row: WritingRow): CardText => ({
  prompt: textOf(row, 'prompt'),
  answer: textOf(row, 'answer'),
  isReversed: textOf(row, 'reversed') !== '',
  tags: tagsIn(textOf(row, 'tags')),
  concept: textOf(row, 'concept'),
  place: textOf(row, 'place'),
});

export const cardFields = ({ prompt, answer, isReversed, tags, concept, place }: CardText) => ({
  prompt,
  answer,
  reversed: isReversed ? 'yes' : '',
  tags: tags.join(' '),
  concept,
  place,
});

/** Tags are separated by spaces or commas. */
export const tagsIn = (text: string): readonly string[] => [...new Set(text.match(/[^\s,]+/g))];
