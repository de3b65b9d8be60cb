/** Makes our cards from one note of a package, and a remark for everything that it leaves out. */
import { type ClozeNode, parseClozes } from '#content/own-cards/clozes.ts';
import { type CardText, emptyCardText, listCardVariants } from '#content/own-cards/own-card.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import type { FileCard, FileCards, IncomingCard, PartSchedule } from '../file-card.ts';
import {
  type CollapsibleQuestion,
  buildCollapsibleWarnings,
  readCollapsibleQuestion,
  moveCollapsedToAnswer,
} from '../collapsible-question.ts';
import { parseField } from '../html-text.ts';
import { findLostWords, stripHtmlMarkup } from '../lost-words.ts';
import { createMediaWarning, type ImportWarning } from '../import-warning.ts';
import type { SourceRow } from '../source-rows.ts';
import { parseExportedTags } from '../anki-text-export.ts';
import { buildSideWarnings } from '../side-warnings.ts';
import { type FindImage, parseHtmlSide, unifyMarkup, isEmptySide, type ParsedSide, stripClozes } from '../sides.ts';
import type { CardHtml, SideHtml } from './card-html.ts';
import { type AnkiCollection, type PackageNote, type NoteType, deckNameToTag } from './anki-collection.ts';
import { buildFallbackHtml, type NoteText, parseNoteType, buildNoteTexts } from './note-texts.ts';
import { isScheduledWithoutReview, convertAnkiSchedule } from './anki-schedule.ts';

export interface NoteReadContext {
  readonly collection: AnkiCollection;
  /** The ids of the decks that the learner has chosen. */
  readonly decks: ReadonlySet<number>;
  readonly findImage: FindImage;
  readonly now: Instant;
}

interface ReadText extends Omit<NoteText, 'front' | 'back'> {
  readonly front: ParsedSide;
  readonly back: ParsedSide;
  readonly folds: CollapsibleQuestion | null;
  readonly backHtml: string;
  /** The question as a text export would have it, by which such an import is recognised. */
  readonly exported: string;
}

/** `number` is the note's place in the package, counted from 1. */
export async function readNoteCards(note: PackageNote, number: number, reading: NoteReadContext): Promise<FileCards> {
  const type = reading.collection.noteTypes.get(note.type);
  const firstField = parseField(note.fields[0] ?? '', true).unescaped;
  const row = { number, line: 0, cells: [firstField.slice(0, 200)] };
  if (type === undefined) return { cards: [], remarks: [{ row, kind: 'noTemplate' }] };
  if (isOcclusion(note, type)) return { cards: [], remarks: [{ row, kind: 'occlusion' }] };
  const texts: ReadText[] = [];
  for (const text of buildNoteTexts(note, type, reading.collection))
    texts.push(await readText(text, note, type, reading));
  const split = await splitOf(texts, note, type, firstField, reading);
  const cards: FileCard[] = [];
  const remarks: ImportWarning[] = [];
  for (const text of withMirrorsJoined(texts)) {
    if (![...text.cards.values()].some(({ deck }) => reading.decks.has(deck))) continue;
    const own = { ...row };
    const cardText = cardTextOf(text, note, type, reading);
    const whole = text.folds ? cardTextOf({ ...text, folds: null }, note, type, reading) : cardText;
    const reason = reasonToLeaveOut(text, cardText, type);
    const card = {
      identity: text.identity,
      hasId: true,
      formerIdentities: formerIdentitiesOf(text, note, type, firstField),
      ...(split && { split }),
      ...(text.cards.get('front')?.ord === 1 && { backOf: note.guid }),
      ...(cardText.isReversed && { backIdentity: `${note.guid}\n1` }),
      text: cardText,
      ...(text.folds && { formerText: whole }),
      schedules: schedulesOf(text, cardText, reading),
    };
    if (reason === 'noAnswer') remarks.push({ row: own, kind: reason, card });
    // Several templates of a note often fail for the same reason.
    else if (!remarks.some(({ kind }) => kind === reason)) remarks.push(...remarksOn(text, whole, own, reason));
    if (reason !== null) continue;
    cards.push({ ...card, row: own });
    remarks.push(...buildCollapsibleWarnings(own, text.folds, text.backHtml, whole, cardText));
  }
  const [first] = cards;
  if (first) {
    remarks.push(
      ...unshownFields(note, type, texts).map((detail) => ({ row: first.row, kind: 'field', detail }) as const),
    );
  }
  return { cards, remarks };
}

function formerIdentitiesOf(text: ReadText, note: PackageNote, type: NoteType, firstField: string): readonly string[] {
  const fronts = text.identity === note.guid && firstField !== '' ? [firstField] : [];
  return [...new Set([...fronts, text.exported])]
    .filter(Boolean)
    .flatMap((front) => [`${type.name}\n${front}`, `\n${front}`]);
}

async function splitOf(
  texts: readonly ReadText[],
  note: PackageNote,
  type: NoteType,
  firstField: string,
  reading: NoteReadContext,
): Promise<IncomingCard['split']> {
  if (!texts[0]?.whole) return undefined;
  const read = await readText(texts[0].whole, note, type, reading);
  const text = cardTextOf(read, note, type, reading);
  const formerIdentities = formerIdentitiesOf(read, note, type, firstField);
  return {
    whole: { identity: note.guid, hasId: true, formerIdentities, text, schedules: schedulesOf(read, text, reading) },
    laterParts: texts.slice(1).map(({ identity }) => identity),
  };
}

/** Anki's own kind has marked gaps, and the add-on that came before it has a field for the mask. */
const isOcclusion = ({ fields }: PackageNote, type: NoteType): boolean =>
  fields.some((field) => field.includes('::image-occlusion:')) ||
  /^image occlusion/i.test(type.name) ||
  type.fields.includes('Question Mask');

/** The names of the fields that have something which none of the note's cards shows. */
function unshownFields(note: PackageNote, type: NoteType, texts: readonly ReadText[]): readonly string[] {
  const shown = new Set([...texts.flatMap(({ fields }) => fields), ...parseNoteType(type).switches]);
  let words: string | undefined;
  return note.fields.flatMap((field, at) => {
    const name = type.fields[at] ?? `number ${at + 1}`;
    if (shown.has(name) || field === '') return [];
    words ??= texts.map(({ front, back }) => `${front.plain.text} ${back.plain.text}`).join(' ');
    return /<img|\[sound:/.test(field) || findLostWords(stripHtmlMarkup(field), words).length > 0 ? name : [];
  });
}

async function readText(
  text: NoteText,
  note: PackageNote,
  type: NoteType,
  { findImage }: NoteReadContext,
): Promise<ReadText> {
  // Only a note of the kind Cloze has gaps. In any other, Anki shows their signs as they are.
  const side = ({ html, styling }: SideHtml): Promise<ParsedSide> =>
    parseHtmlSide(type.isCloze ? html : html.replaceAll(/\{(?=\{c\d)/g, '{<!-- -->'), findImage, styling);
  const read = async (html: Pick<CardHtml, 'front' | 'back' | 'fields'>): Promise<ReadText> => ({
    ...text,
    fields: html.fields,
    front: await side(html.front),
    back: await side(html.back),
    folds: await readCollapsibleQuestion(html.front.html, (part) => side({ ...html.front, html: part })),
    backHtml: html.back.html,
    exported: parseField(html.front.html, true).unescaped,
  });
  const shown = await read(text);
  const isBlank = (each: ParsedSide): boolean => isEmptySide(each) && each.lost.length === 0;
  const needsScript = shown.hasScript && (isBlank(shown.front) || (isBlank(shown.back) && !type.isCloze));
  return needsScript && text.identity === note.guid ? read(buildFallbackHtml(note, type)) : shown;
}

/** If the second template asks the first one's answer and answers with its question, they are one text asked both ways. */
function withMirrorsJoined(texts: readonly ReadText[]): readonly ReadText[] {
  const [one, other, ...rest] = texts;
  const first = one?.cards.get('front');
  const second = other?.cards.get('front');
  if (!one || !other || first?.ord !== 0 || second?.ord !== 1) return texts;
  const shown = ({ markdown, plain }: ParsedSide): string => (markdown ?? plain).text;
  if (shown(one.front) !== shown(other.back) || shown(one.back) !== shown(other.front)) return texts;
  return [{ ...one, cards: new Map([...one.cards, ['back', second]]) }, ...rest];
}

function cardTextOf(
  { front, back, folds, cards, onlyGaps }: ReadText,
  note: PackageNote,
  type: NoteType,
  { collection }: NoteReadContext,
): CardText {
  const sides = unifyMarkup([front, back]);
  const whole = { markup: sides.markup, prompt: sides.texts[0]?.text ?? '', answer: sides.texts[1]?.unescaped ?? '' };
  const { markup, prompt, answer } = moveCollapsedToAnswer(whole, folds);
  const decks = Array.from(cards.values(), ({ deck }) => deckNameToTag(collection.deckNames.get(deck) ?? ''));
  const tags = new Set([...(note.tags.match(/[^\s,]+/g) ?? []), ...decks.filter(Boolean)]);
  return {
    ...emptyCardText,
    ...parseExportedTags([...tags], note.guid),
    markup,
    prompt: onlyGaps ? withOnlyGaps(parseClozes(prompt), onlyGaps) : prompt,
    answer: type.isCloze ? stripClozes(answer) : answer,
    isReversed: cards.has('back'),
  };
}

/** The other gaps get the number 0, which shows their words and gives no card. */
const withOnlyGaps = (nodes: readonly ClozeNode[], wanted: ReadonlySet<number>): string =>
  nodes
    .map((node) => {
      if (typeof node === 'string') return node;
      const numbers = node.numbers.filter((number) => wanted.has(number)).join(',') || 0;
      return `{{c${numbers}::${withOnlyGaps(node.children, wanted)}${node.hint && `::${node.hint}`}}}`;
    })
    .join('');

function reasonToLeaveOut(
  { front, back, isEmpty }: ReadText,
  text: CardText,
  { isCloze }: NoteType,
): ImportWarning['kind'] | null {
  if (isEmpty && !isCloze && text.prompt !== '') return 'emptyFront';
  if (text.prompt === '') return front.lost.length > 0 ? 'onlyMedia' : 'noQuestion';
  if (isCloze) return listCardVariants(text)[0] === 'front' ? 'noGap' : null;
  if (text.answer === '') return back.lost.length > 0 ? 'onlyMedia' : 'noAnswer';
  return null;
}

function remarksOn(
  { front, back, hasScript, cards }: ReadText,
  text: CardText,
  row: SourceRow,
  reason: ImportWarning['kind'] | null,
): readonly ImportWarning[] {
  const parts = new Set(listCardVariants(text));
  // Anki keeps the card of a gap that has been removed, until somebody chooses Empty Cards.
  const gone = [...cards.keys()]
    .filter((part) => !parts.has(part))
    .map((part) => `c${part}`)
    .join(', ');
  if (reason === 'noGap') return [{ row, kind: reason, detail: gone }];
  if (reason === 'onlyMedia') return [createMediaWarning(row, reason, [...front.lost, ...back.lost])];
  if (reason !== null) return [{ row, kind: reason }];
  return [
    ...buildSideWarnings(row, [front, back], text),
    ...([...cards.values()].some(isScheduledWithoutReview) ? [{ row, kind: 'schedule' } as const] : []),
    ...(gone === '' ? [] : [{ row, kind: 'emptyCard', detail: gone } as const]),
    ...(hasScript ? [{ row, kind: 'script' } as const] : []),
  ];
}

const schedulesOf = (
  { cards }: ReadText,
  text: CardText,
  { collection, now }: NoteReadContext,
): readonly PartSchedule[] =>
  listCardVariants(text).flatMap((part) => {
    const card = cards.get(part);
    const memory = card ? convertAnkiSchedule(card, collection, now) : null;
    return card && (memory || card.isSuspended) ? { part, memory, isSuspended: card.isSuspended } : [];
  });
