/** Fills the templates of a card with the fields of its note. */
import { type ClozeNode, findClozeNumbers, fillClozes, parseClozes } from '#content/own-cards/clozes.ts';
import type { StyleContext } from '../css-rules.ts';
import { SPOKEN_TEXT } from '../import-warning.ts';
import { type NoteTypeDesign, getCardLayout, type SideLayout } from './card-layout.ts';
import { type ParsedTemplate, type TemplateSegment, resolveConditionals, type FieldReplacement } from './template.ts';

export interface SideHtml {
  readonly html: string;
  readonly styling?: StyleContext;
}

export interface CardHtml {
  readonly front: SideHtml;
  readonly back: SideHtml;
  /** The names of the fields that either side shows. */
  readonly fields: readonly string[];
  readonly hasScript: boolean;
  /** Anki refuses to ask a card if all fields of its front are empty. */
  readonly isEmpty: boolean;
}

interface Filling {
  /** The fields of the note and Anki's special fields, such as `Deck`. */
  readonly values: ReadonlyMap<string, string>;
  readonly filledFields: ReadonlySet<string>;
  /** For a note whose gaps show different texts, the number of the gap. */
  readonly gap?: number;
}

export function renderCardHtml(
  front: ParsedTemplate,
  back: ParsedTemplate,
  design: NoteTypeDesign,
  filling: Filling,
): CardHtml {
  const isFilled = (field: string): boolean => field === `c${design.number}` || filling.filledFields.has(field);
  const hasText = (piece: TemplateSegment): boolean =>
    typeof piece === 'string' || piece.field === 'FrontSide' || isFilled(piece.field);
  const asked = resolveConditionals(front, isFilled).filter(hasText);
  const told = resolveConditionals(back, isFilled).filter(hasText);
  const layout = getCardLayout(asked, told, design);
  const sideOf = ({ pieces, styling }: SideLayout, isFront: boolean): SideHtml => ({
    html: pieces.map((piece) => (typeof piece === 'string' ? piece : filled(piece, filling, isFront))).join(''),
    styling,
  });
  const sides = { front: sideOf(layout.front, true), back: sideOf(layout.back, false) };
  const hasScript = (piece: TemplateSegment): boolean => typeof piece === 'string' && /<script\b/i.test(piece);
  return {
    ...sides,
    fields: [...layout.front.pieces, ...layout.back.pieces].flatMap((piece) =>
      typeof piece === 'string' ? [] : piece.field,
    ),
    hasScript: [...asked, ...told, sides.front.html, sides.back.html].some(hasScript),
    isEmpty: asked.every((piece) => typeof piece === 'string') && !asked.some(hasScript),
  };
}

export const isEmptyField = (html: string): boolean => html.replaceAll(/<\/?(?:br|div) ?\/?>/gi, '').trim() === '';

function filled({ field, filters }: FieldReplacement, { values, gap }: Filling, isFront: boolean): string {
  return filters.reduce(
    (html, filter) => {
      if (filter === 'cloze') return gap === undefined || findClozeNumbers(html).includes(gap) ? html : '';
      if (filter === 'text') {
        return html.replaceAll(/<!--[^]*?(?:-->|$)|<(style|script)\b[^]*?(?:<\/\1>|$)|<[^<>]*>/gi, '');
      }
      if (filter.startsWith('tts ')) return html.trim() && `[sound:${SPOKEN_TEXT}]`;
      if (filter === 'cloze-only') return onlyGaps(parseClozes(html), gap, isFront);
      const ruby = rubyForms.get(filter);
      return ruby === undefined ? html : html.replaceAll('&nbsp;', ' ').replaceAll(RUBY, ruby);
    },
    values.get(field) ?? '',
  );
}

const onlyGaps = (nodes: readonly ClozeNode[], gap: number | undefined, isFront: boolean): string =>
  nodes
    .filter((node) => typeof node !== 'string')
    .filter(({ numbers }) => gap === undefined || numbers.includes(gap))
    .map(({ numbers, children }) =>
      isFront ? `{{c${numbers.join(',')}::${fillClozes(children)}}}` : fillClozes(children),
    )
    .join(', ');

/** A word with its reading, as in `日本[にほん]`. */
const RUBY = / ?([^ >[\]]{1,40})\[(?!sound:)([^[\]]{1,100})\]/g;
const rubyForms: ReadonlyMap<string, string> = new Map([
  ['furigana', '$1($2)'],
  ['kanji', '$1'],
  ['kana', '$2'],
]);
