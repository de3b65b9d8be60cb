/**
 * Converts an own card's text to and from its stored form: a writing of kind `ownCard`, whose fields are all strings.
 */
import type { CardText } from '#content/own-cards/own-card.ts';
import { MARKUP_FIELD, getFieldText, type WritingRow } from '#study/progress/writing/writing.ts';

export const writingToCardText = (row: WritingRow): CardText => ({
  markup: getFieldText(row, MARKUP_FIELD) === 'markdown' ? 'markdown' : '',
  prompt: getFieldText(row, 'prompt'),
  answer: getFieldText(row, 'answer'),
  isReversed: getFieldText(row, 'reversed') !== '',
  tags: parseTags(getFieldText(row, 'tags')),
  concept: getFieldText(row, 'concept'),
  place: getFieldText(row, 'place'),
});

export const cardTextToFields = ({ markup, prompt, answer, isReversed, tags, concept, place }: CardText) => ({
  markup,
  prompt,
  answer,
  reversed: isReversed ? 'yes' : '',
  tags: tags.join(' '),
  concept,
  place,
});

/** Tags are separated by spaces or commas. */
export const parseTags = (text: string): readonly string[] => [...new Set(text.match(/[^\s,]+/g))];
