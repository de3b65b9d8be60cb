/**
 * Decides which texts a note gives. Its gaps share one text, and so do two templates that mirror each other. Every
 * other template becomes a text of its own.
 */
import { findClozeNumbers } from '#content/own-cards/clozes.ts';
import type { CardVariant } from '#content/own-cards/own-card-id.ts';
import { parseCardStylesheet } from '../css-rules.ts';
import { type CardHtml, renderCardHtml, isEmptyField } from './card-html.ts';
import type { NoteTypeDesign } from './card-layout.ts';
import type { AnkiCard, AnkiCollection, PackageNote, NoteType } from './anki-collection.ts';
import {
  findConditionalClozes,
  isClozeReplacement,
  isConditionOnlyField,
  type ParsedTemplate,
  parseTemplate,
  type FieldReplacement,
} from './template.ts';

export interface NoteText extends CardHtml {
  /** The guid for the first template, as in a text export, and the guid with a number for the others. */
  readonly identity: string;
  readonly cards: ReadonlyMap<CardVariant, AnkiCard>;
  /** Present if the note's other gaps have other texts, and so must not give cards from this one. */
  readonly onlyGaps?: ReadonlySet<number>;
  /** The one text that earlier releases made of all gaps, because they showed every gap the same back. */
  readonly whole?: NoteText;
}

interface ParsedType extends Omit<NoteTypeDesign, 'number'> {
  readonly templates: readonly (readonly [ParsedTemplate, ParsedTemplate])[];
  readonly switches: ReadonlySet<string>;
}

const parsedTypes = new WeakMap<NoteType, ParsedType>();

export function parseNoteType(type: NoteType): ParsedType {
  const known = parsedTypes.get(type);
  if (known) return known;
  const templates = type.templates.map(({ front, back }) => [parseTemplate(front), parseTemplate(back)] as const);
  const sources = [type.css, ...type.templates.flatMap(({ front, back }) => [front, back])];
  const parsed = {
    templates,
    switches: new Set(type.fields.filter((name) => isConditionOnlyField(templates.flat(), name))),
    sheet: parseCardStylesheet(type.css),
    canRevealHidden: sources.some((text) =>
      /<script|\son[a-z]{4,12}=|:(?:hover|checked|target|focus|active)/i.test(text),
    ),
    layouts: new Map(),
  };
  parsedTypes.set(type, parsed);
  return parsed;
}

/** Anki forgives stray commas among the numbers of a gap. */
const withTidyGaps = (field: string): string =>
  field.replaceAll(/\{\{c([\d,]+)::/g, (whole, list: string) => {
    const numbers = list.split(',').filter(Boolean);
    return numbers.length > 0 ? `{{c${numbers.join(',')}::` : whole;
  });

/** Anki makes one card for all gaps from this number on. */
const LAST_GAP = 500;

export function buildNoteTexts(note: PackageNote, type: NoteType, { deckNames }: AnkiCollection): readonly NoteText[] {
  const { templates, ...design } = parseNoteType(type);
  const fields = type.isCloze ? note.fields.map(withTidyGaps) : note.fields;
  const gapOf = ({ ord }: AnkiCard): number =>
    ord + 1 === LAST_GAP ? (findClozeNumbers(fields.join(' ')).find((gap) => gap >= LAST_GAP) ?? LAST_GAP) : ord + 1;
  const values = new Map(type.fields.map((name, at) => [name, fields[at] ?? '']));
  const filledFields = new Set(type.fields.filter((name) => !isEmptyField(values.get(name) ?? '')));
  const ownNames = new Set(type.fields);
  const htmlOf = (card: AnkiCard, gap?: number): CardHtml => {
    const index = type.isCloze ? 0 : card.ord;
    const [front = [], back = []] = templates[index] ?? [];
    const deck = deckNames.get(card.deck) ?? '';
    const special = {
      Tags: note.tags.trim(),
      Type: type.name,
      Deck: deck,
      Subdeck: deck.split('::').at(-1),
      Card: type.templates[index]?.name,
      CardID: String(card.id),
      CardFlag: `flag${card.flag}`,
    };
    for (const [name, text = ''] of Object.entries(special).filter(([each]) => !ownNames.has(each))) {
      values.set(name, text.replaceAll('<', '&lt;'));
      if (text === '') filledFields.delete(name);
      else filledFields.add(name);
    }
    return renderCardHtml(
      front,
      back,
      { ...design, number: gap ?? index + 1 },
      { values, filledFields, ...(gap !== undefined && { gap }) },
    );
  };
  const [first] = note.cards;
  if (first === undefined) return [];
  const identityOf = ({ ord }: AnkiCard): string => (ord === 0 ? note.guid : `${note.guid}\n${ord}`);
  if (!type.isCloze) {
    return note.cards.map((card) => ({
      ...htmlOf(card),
      identity: identityOf(card),
      cards: new Map([['front', card]]),
    }));
  }
  const byGap = (cards: readonly AnkiCard[]): NoteText['cards'] => new Map(cards.map((card) => [gapOf(card), card]));
  const [front = [], back = []] = templates[0] ?? [];
  const conditions = new Set(findConditionalClozes([...front, ...back]));
  const whole = { ...htmlOf(first), identity: note.guid, cards: byGap(note.cards) };
  const hasOneFront = conditions.size === 0 && front.filter(isClozeReplacement).length < 2;
  const isForSomeGaps = ({ field }: FieldReplacement): boolean => {
    const gaps = new Set(findClozeNumbers(values.get(field) ?? ''));
    const isAsked = front.some((token) => isClozeReplacement(token) && token.field === field);
    return !isAsked && gaps.size > 0 && note.cards.some((card) => !gaps.has(gapOf(card)));
  };
  if (hasOneFront && !back.filter(isClozeReplacement).some(isForSomeGaps)) return [whole];
  return groupsOfGaps(note.cards, gapOf, fields, conditions).map(([card, ...others], index) => ({
    ...htmlOf(card, gapOf(card)),
    identity: index === 0 ? note.guid : identityOf(card),
    cards: byGap([card, ...others]),
    onlyGaps: new Set([card, ...others].map(gapOf)),
    ...(hasOneFront && { whole }),
  }));
}

/** Gaps that stand in the same fields show the same text, unless the template has a condition for one of them. */
function groupsOfGaps(
  cards: readonly AnkiCard[],
  gapOf: (card: AnkiCard) => number,
  fields: readonly string[],
  conditions: ReadonlySet<number>,
): readonly (readonly [AnkiCard, ...AnkiCard[]])[] {
  const fieldsByGap = new Map<number, string>();
  for (const [at, field] of fields.entries()) {
    for (const gap of findClozeNumbers(field)) fieldsByGap.set(gap, `${fieldsByGap.get(gap) ?? ''} ${at}`);
  }
  const groups = new Map<string, [AnkiCard, ...AnkiCard[]]>();
  for (const card of cards) {
    const gap = gapOf(card);
    const key = conditions.has(gap) ? `c${gap}` : (fieldsByGap.get(gap) ?? '');
    const group = groups.get(key);
    if (group) group.push(card);
    else groups.set(key, [card]);
  }
  return [...groups.values()];
}

/** For a template that shows nothing without its scripts: the first field asks, and the others answer. */
export function buildFallbackHtml(
  { fields }: PackageNote,
  type: NoteType,
): Pick<CardHtml, 'front' | 'back' | 'fields'> {
  const [front = '', ...others] = fields.filter((field) => !isEmptyField(field));
  return {
    front: { html: front },
    back: { html: others.map((field) => `<div>${field}</div>`).join('') },
    fields: type.fields,
  };
}
