/** Writes a card of the course as a note for Anki, in the learner's wording if there is one. */
import { BASIC_NOTE_TYPE, EDITED_TAG, SUSPENDED_TAG, type AnkiNote } from '#study/card-files/anki-text-export.ts';
import { escapeCardHtml } from '#study/card-files/side-html.ts';
import type { DeckCard } from '#content/compiled.ts';
import { parseMarkup, type MarkupNode } from '#content/text/markup.ts';
import { getMajorRevision } from '#content/revision.ts';
import { isWordingOutdated } from '#study/progress/writing/card-wording.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';

/** A card with a blank becomes a question and an answer too. */
export function courseCardToAnkiNote(card: DeckCard, row: CardRow | undefined): AnkiNote {
  const edited = row && !isWordingOutdated(row, getMajorRevision(card)) ? row.reworded : null;
  const words = edited ?? { prompt: card.prompt, answer: card.answer ?? '' };
  const front = htmlOf(words.prompt, true);
  const filledIn = htmlOf(words.prompt);
  const back = [filledIn === front ? '' : filledIn, htmlOf(words.answer), htmlOf(card.note ?? '')];
  const marks = [...(row?.isSuspended ? [SUSPENDED_TAG] : []), ...(edited ? [EDITED_TAG] : [])];
  return {
    guid: `quorum-${card.id}`,
    type: BASIC_NOTE_TYPE,
    front,
    back: back.filter((part) => part !== '').join('<br><br>'),
    tags: [`quorum::${card.module}`, `quorum::${card.concept}`, ...marks],
  };
}

/** Converts markup to HTML, without citations and the space before them. */
function htmlOf(markup: string, hidesBlanks = false): string {
  return parseMarkup(markup.replaceAll(/\s*\[@[a-z0-9-]+\]/g, ''))
    .map((node) => nodeHtml(node, hidesBlanks))
    .join('')
    .trim();
}

function nodeHtml(node: MarkupNode, hidesBlanks: boolean): string {
  const within = 'children' in node ? node.children.map((child) => nodeHtml(child, hidesBlanks)).join('') : '';
  switch (node.kind) {
    case 'text':
      return escapeCardHtml(node.text);
    case 'code':
      return `<code>${escapeCardHtml(node.text)}</code>`;
    case 'strong':
      return `<b>${within}</b>`;
    case 'emphasis':
      return `<i>${within}</i>`;
    case 'concept':
    case 'section':
      return within;
    case 'link':
      return `<a href="${escapeCardHtml(node.url)}">${within}</a>`;
    case 'citation':
      return '';
    case 'blank':
      return hidesBlanks ? '[…]' : `<b>${htmlOf(node.text)}</b>`;
  }
}
