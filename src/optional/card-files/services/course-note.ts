/** Converts a course card to an Anki note, using the learner's own wording if there is one. */
import { EDITED_TAG, SUSPENDED_TAG, type AnkiNote } from '#optional/card-files/rules/export/anki-text-export.ts';
import { escapeCardHtml } from '#optional/card-files/rules/export/side-html.ts';
import type { DeckCard } from '#content/compiled.ts';
import { parseMarkup, type MarkupNode } from '#content/text/markup.ts';
import { getMajorRevision } from '#content/revision.ts';
import { isWordingOutdated } from '#study/progress/writing/card-wording.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';

/** A fill-in-the-blank card also becomes a basic note, with the completed prompt on the back. */
export function courseCardToAnkiNote(card: DeckCard, row: CardRow | undefined): Omit<AnkiNote, 'deck'> {
  const ownWording = row && !isWordingOutdated(row, getMajorRevision(card)) ? row.reworded : null;
  const wording = ownWording ?? { prompt: card.prompt, answer: card.answer ?? '' };
  const front = markupToHtml(wording.prompt, true);
  const filledPrompt = markupToHtml(wording.prompt);
  const backSections = [
    filledPrompt === front ? '' : filledPrompt,
    markupToHtml(wording.answer),
    markupToHtml(card.note ?? ''),
  ];
  const statusTags = [...(row?.isSuspended ? [SUSPENDED_TAG] : []), ...(ownWording ? [EDITED_TAG] : [])];
  return {
    guid: `quorum-${card.id}`,
    type: 'Basic',
    front,
    back: backSections.filter((section) => section !== '').join('<br><br>'),
    tags: [`quorum::${card.module}`, `quorum::${card.concept}`, ...statusTags],
  };
}

/** Converts course markup to HTML for Anki. Drops citations, along with the whitespace before them. */
function markupToHtml(markup: string, shouldHideBlanks = false): string {
  return parseMarkup(markup.replaceAll(/\s*\[@[a-z0-9-]+\]/g, ''))
    .map((node) => nodeToHtml(node, shouldHideBlanks))
    .join('')
    .trim();
}

function nodeToHtml(node: MarkupNode, shouldHideBlanks: boolean): string {
  const innerHtml =
    'children' in node ? node.children.map((child) => nodeToHtml(child, shouldHideBlanks)).join('') : '';
  switch (node.kind) {
    case 'text':
      return escapeCardHtml(node.text);
    case 'code':
      return `<code>${escapeCardHtml(node.text)}</code>`;
    case 'strong':
      return `<b>${innerHtml}</b>`;
    case 'emphasis':
      return `<i>${innerHtml}</i>`;
    case 'concept':
    case 'section':
      return innerHtml;
    case 'link':
      return `<a href="${escapeCardHtml(node.url)}">${innerHtml}</a>`;
    case 'citation':
      return '';
    case 'blank':
      return shouldHideBlanks ? '[…]' : `<b>${markupToHtml(node.text)}</b>`;
  }
}
