/** How the text of own cards is stored: as a writing of the kind `ownCard`, whose fields are all strings. */
import type { CardText } from '#content/own-cards/own-card.ts';
import { MARKUP_FIELD, textOf, type WritingRow } from '#study/progress/writing/writing.ts';

export const cardTextOf = (row: WritingRow): CardText => ({
  markup: textOf(row, MARKUP_FIELD) === 'markdown' ? 'markdown' : '',
  prompt: textOf(row, 'prompt'),
  answer: textOf(row, 'answer'),
  isReversed: textOf(row, 'reversed') !== '',
  tags: tagsIn(textOf(row, 'tags')),
  concept: textOf(row, 'concept'),
  place: textOf(row, 'place'),
});

export const cardFields = ({ markup, prompt, answer, isReversed, tags, concept, place }: CardText) => ({
  markup,
  prompt,
  answer,
  reversed: isReversed ? 'yes' : '',
  tags: tags.join(' '),
  concept,
  place,
});

/** Tags are separated by spaces or commas. */
export const tagsIn = (text: string): readonly string[] => [...new Set(text.match(/[^\s,]+/g))];
