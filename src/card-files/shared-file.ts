/** Writes cards as a text file of Anki, from which Quorum reads exactly the same cards again. */
import { guidPrefix } from '#content/own-card-id.ts';
import { type CardText, partsOfPrompt } from '#content/own-card.ts';
import { readField, VERBATIM } from './html-text.ts';

/** One row of the file. Its sides are HTML. */
export interface Note {
  readonly guid: string;
  readonly type: string;
  readonly front: string;
  readonly back: string;
  readonly tags: readonly string[];
}

export const BASIC = 'Basic';
/** Marks a card of the course that is in the learner's own words, and so is news to whoever has the course. */
export const EDITED_TAG = 'quorum::edited';
const CONCEPT_TAG = 'quorum::concept::';

/** A spreadsheet takes a cell for a formula if it starts with one of these, and it may split cells at `;`, `,` or `|`. */
const SIGN = '[=+\\-@＝＋－＠]';
const formulaInHtml = new RegExp(`(^|[;,|])((?:\\s*${SIGN})+)`, 'g');
const formulaInTags = new RegExp(`(^|[;|])(?='*"*${SIGN})`, 'g');
const guardInTags = new RegExp(`(^|[;|])'(?='*"*${SIGN})`, 'g');

/** Anki skips rows whose note type it does not know by its English name, so only a file that needs types names them. */
export function sharedFile(notes: readonly Note[]): string {
  const hasTypes = notes.some(({ type }) => type !== BASIC);
  const head = ['#separator:tab', '#html:true', '#guid column:1', '#deck column:2', '#tags column:5'];
  const rows = notes.map(({ guid, type, front, back, tags }) => {
    const safeTags = tags.map((tag) => tag.replaceAll(formulaInTags, "$1'")).join(' ');
    const cells = [guid, 'Quorum', harmless(front), harmless(back), safeTags, ...(hasTypes ? [type] : [])];
    return cells.map((cell) => (cell.includes('"') ? `"${cell.replaceAll('"', '""')}"` : cell)).join('\t');
  });
  return [...head, hasTypes ? '#notetype column:6' : `#notetype:${BASIC}`, ...rows, ''].join('\n');
}

export function noteOf(key: string, { prompt, answer, isReversed, tags, concept }: CardText): Note {
  const plainType = isReversed ? 'Basic (and reversed card)' : BASIC;
  return {
    guid: guidPrefix + key,
    type: partsOfPrompt(prompt)[0] === 'front' ? plainType : 'Cloze',
    front: htmlOf(prompt),
    back: htmlOf(answer),
    tags: concept === '' ? tags : [...tags, CONCEPT_TAG + concept],
  };
}

/** Takes back what Quorum's exports have done to the tags of an own card. */
export function readSharedTags(tags: readonly string[], guid: string): Pick<CardText, 'tags' | 'concept'> {
  if (!guid.startsWith(guidPrefix)) return { tags, concept: '' };
  return {
    tags: tags
      .filter((tag) => !tag.startsWith(CONCEPT_TAG) && tag !== 'quorum::suspended')
      .map((tag) => tag.replaceAll(guardInTags, '$1')),
    concept: tags.find((tag) => tag.startsWith(CONCEPT_TAG))?.slice(CONCEPT_TAG.length) ?? '',
  };
}

/** Marks up code for Anki if that reads back as the same text. Otherwise every character stays as it was typed. */
function htmlOf(text: string): string {
  const escaped = text
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll(/["\t\r]|\[(?=sound:|anki:|\[type:)/g, entityOf);
  const marked = escaped
    .replaceAll(/\n?```\n([^]*?)\n```\n?/g, '<pre>$1</pre>')
    .replaceAll(/`([^`\n]+)`/g, '<code>$1</code>')
    .replaceAll('\n', '<br>');
  if (readField(harmless(marked), true).text === text) return marked;
  return `${VERBATIM}${escaped.replaceAll('\n', '<br>')}</span>`;
}

const entityOf = (character: string): string => `&#${character.codePointAt(0)};`;

/** An entity shows the same sign in Anki and in Quorum, but starts no formula. */
const harmless = (html: string): string =>
  html
    .replaceAll('\t', '&#9;')
    .replaceAll(/\r\n?|\n/g, '<br>')
    .replaceAll(formulaInHtml, (_, start: string, signs: string) => start + signs.replaceAll(/\S/g, entityOf));
