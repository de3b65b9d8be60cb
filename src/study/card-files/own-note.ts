/** Writes an own text as a note, from which an import reads exactly the same text again. */
import { guidPrefix } from '#content/own-cards/own-card-id.ts';
import { hasFormatting } from '#content/own-cards/markdown-escapes.ts';
import { type CardText, partsOfPrompt } from '#content/own-cards/own-card.ts';
import { withMarkdown } from './embedded-markdown.ts';
import { readField, VERBATIM } from './html-text.ts';
import { BASIC, CONCEPT_TAG, entityOf, harmless, type AnkiNote } from './anki-text-export.ts';
import { type ImageFileNames, sideHtml } from './side-html.ts';

export function noteOf(key: string, text: CardText, fileNames: ImageFileNames = new Map()): AnkiNote {
  const { prompt, answer, isReversed, tags, concept } = text;
  const isFormatted = hasFormatting(text);
  const cellOf = (side: string): string => {
    if (!isFormatted || side === '') return htmlOf(side);
    return withMarkdown(sideHtml([{ kind: 'markdown', runs: [{ text: side, isGap: false }] }], true, fileNames), side);
  };
  const plainType = isReversed ? 'Basic (and reversed card)' : BASIC;
  return {
    guid: guidPrefix + key,
    type: partsOfPrompt(prompt)[0] === 'front' ? plainType : 'Cloze',
    front: cellOf(prompt),
    back: cellOf(answer),
    tags: concept === '' ? tags : [...tags, CONCEPT_TAG + concept],
  };
}

/** Marks up code for Anki if that reads back as the same text. Otherwise every character stays as it was typed. */
function htmlOf(text: string): string {
  const escaped = text
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    // Control characters would make the file look binary, and U+FFFD would make it look like another encoding.
    .replaceAll(/["\uFFFD]|(?![\n\u0080-\u009f])\p{Cc}|\[(?=sound:|anki:|\[type:)/gu, entityOf);
  const marked = escaped
    .replaceAll(/\n?```\n([^]*?)\n```\n?/g, '<pre>$1</pre>')
    .replaceAll(/`([^`\n]+)`/g, '<code>$1</code>')
    .replaceAll('\n', '<br>');
  if (readField(harmless(marked), true).text === text) return marked;
  return `${VERBATIM}${escaped.replaceAll('\n', '<br>')}</span>`;
}
