/**
 * Decides which parts of its templates a card shows. In Anki the back of a card takes the place of its front, and so
 * repeats it. Our cards show the answer below the question, so the back is written without that repetition.
 */
import type { ParsedStylesheet, StyleContext } from '../css-rules.ts';
import { type TemplateLeaf, serialiseTemplateParts, parseTemplateParts } from './template-parts.ts';
import { isClozeReplacement, type TemplateSegment } from './template.ts';

export interface SideLayout {
  readonly pieces: readonly TemplateSegment[];
  readonly styling: StyleContext;
}

interface Layout {
  readonly front: SideLayout;
  readonly back: SideLayout;
}

/** What a note type adds to its templates. */
export interface NoteTypeDesign {
  readonly sheet: ParsedStylesheet;
  /** Whether a script or a tap could show what is hidden at first. */
  readonly canRevealHidden: boolean;
  /** The layouts that its notes have needed so far. */
  readonly layouts: Map<string, Layout>;
  /** The number of the template or gap, for which a rule may be meant. */
  readonly number: number;
}

const MOST_LAYOUTS = 200;

export function getCardLayout(
  asked: readonly TemplateSegment[],
  told: readonly TemplateSegment[],
  design: NoteTypeDesign,
): Layout {
  const key = JSON.stringify([design.number, asked, told]);
  const layout = design.layouts.get(key) ?? newLayout(asked, told, design);
  if (design.layouts.size < MOST_LAYOUTS) design.layouts.set(key, layout);
  return layout;
}

const isFrontSide = (piece: TemplateSegment | undefined): boolean =>
  typeof piece === 'object' && piece.field === 'FrontSide';
const nameOf = ({ field }: TemplateLeaf): string => (field ? [field.field, ...field.filters].join(':') : '');
const fieldsIn = (leaves: readonly TemplateLeaf[]): ReadonlySet<string> =>
  new Set(leaves.flatMap(({ field }) => field?.field ?? []));
const hasFilter = ({ field }: TemplateLeaf, filter: string): boolean => field?.filters.includes(filter) === true;
/** What the learner would type or uncover on the front. */
const isForBack = (leaf: TemplateLeaf): boolean => hasFilter(leaf, 'type') || hasFilter(leaf, 'hint');

function newLayout(
  asked: readonly TemplateSegment[],
  told: readonly TemplateSegment[],
  { sheet, canRevealHidden, number }: NoteTypeDesign,
): Layout {
  const outer = [['html'], ['body', '.card', `.card${number}`], ['div', '#qa']].map((keys) => new Set(keys));
  const styling = { sheets: [sheet], outer };
  const copy = told.findIndex(isFrontSide);
  const front = parseTemplateParts(
    asked.filter((piece) => !isFrontSide(piece)),
    styling,
  );
  const back = parseTemplateParts(
    told.flatMap((piece, at) => {
      if (at === copy) return [piece, ...asked, piece];
      return isFrontSide(piece) ? [] : [piece];
    }),
    styling,
  );
  const question = questionIn(front.leaves);
  const gapped = fieldsIn(question.filter((leaf) => hasFilter(leaf, 'cloze')));
  const news = [...withoutFront(back.leaves, question)].filter(
    ([leaf]) => !(hasFilter(leaf, 'cloze') && gapped.has(leaf.field?.field ?? '')),
  );
  const open = news.flatMap(([leaf]) => (leaf.cover ? [] : leaf));
  const seen = new Set(fieldsIn([...question, ...open]));
  const needsAnswer = gapped.size === 0 && fieldsIn(open).size === 0;
  const isNews = ({ field, cover }: TemplateLeaf): boolean =>
    field !== undefined &&
    !isFrontSide(field) &&
    !seen.has(field.field) &&
    (!cover || cover.isCollapsible || canRevealHidden || needsAnswer);
  // A back often hides its extras behind buttons, and our cards show them at once.
  const lifted = new Set(news.flatMap(([leaf]) => (leaf.cover?.isCollapsible || isNews(leaf) ? [leaf.cover] : [])));
  const answer = new Map(news.filter(([{ cover }]) => !cover || lifted.has(cover)));
  for (const field of fieldsIn([...answer.keys()])) seen.add(field);
  const extras: TemplateSegment[] = [];
  for (const leaf of [...front.leaves, ...back.leaves]) {
    if (!isNews(leaf)) continue;
    seen.add(leaf.field?.field ?? '');
    extras.push('<div>', ...leaf.pieces, '</div>');
  }
  return {
    front: {
      pieces: serialiseTemplateParts(front.parts, new Map(question.map((leaf) => [leaf, leaf.pieces]))),
      styling: front.styling,
    },
    back: { pieces: [...serialiseTemplateParts(back.parts, answer), ...extras], styling: back.styling },
  };
}

/** Some templates hide their question until a script has prepared it. */
function questionIn(leaves: readonly TemplateLeaf[]): readonly TemplateLeaf[] {
  const candidates = leaves.filter((leaf) => !isForBack(leaf));
  const gaps = candidates.filter(({ field }) => field && isClozeReplacement(field));
  const own = candidates.filter(
    ({ field }) => field && !/^(?:Tags|Type|Deck|Subdeck|Card|CardID|CardFlag)$/.test(field.field),
  );
  const asking = gaps.length > 0 ? gaps : own;
  const first = asking.every(({ cover }) => cover) ? asking[0] : undefined;
  return candidates.filter((leaf) => !leaf.cover || leaf === first);
}

/** The leaves of the back with their pieces, without its copy of the front and its start as far as that repeats it. */
function withoutFront(
  back: readonly TemplateLeaf[],
  question: readonly TemplateLeaf[],
): ReadonlyMap<TemplateLeaf, readonly TemplateSegment[]> {
  const from = back.findIndex(({ field }) => isFrontSide(field));
  const to = back.findLastIndex(({ field }) => isFrontSide(field));
  const leaves = back.filter((_, at) => at <= from || at > to);
  const line = leaves.findIndex(({ isAnswerLine }) => isAnswerLine);
  const unrepeated = question.map(nameOf).filter(Boolean);
  let end = -1;
  let hasNews = false;
  for (const [at, leaf] of leaves.slice(0, line < 0 ? undefined : line).entries()) {
    if (!leaf.field || (leaf.cover && at !== from)) continue;
    const index = unrepeated.indexOf(nameOf(leaf));
    hasNews = index < 0 && at !== from;
    if (hasNews) break;
    end = at;
    if (at === from && line < 0) break;
    if (index >= 0 && line < 0) unrepeated.splice(index, 1);
  }
  if (line >= 0 && !hasNews) end = line;
  // The back of "{{A}} or {{B}}?" may be nothing but one of them.
  const isChoice =
    line < 0 && from < 0 && !hasNews && unrepeated.length > 0 && !question.some((leaf) => hasFilter(leaf, 'cloze'));
  if (isChoice) end = -1;
  const rest = new Map(
    leaves.slice(end + 1).flatMap((leaf) => (isFrontSide(leaf.field) ? [] : [[leaf, leaf.pieces] as const])),
  );
  const last = leaves[end];
  if (last?.field && end !== from) {
    dropRepeatedWords(rest, question.slice(question.findLastIndex((leaf) => nameOf(leaf) === nameOf(last)) + 1));
  }
  return rest;
}

/** The words after the last field repeat too, as the question mark does in "What is {{Term}}?". */
function dropRepeatedWords(rest: Map<TemplateLeaf, readonly TemplateSegment[]>, ending: readonly TemplateLeaf[]): void {
  for (const [at, leaf] of [...rest.keys()].entries()) {
    const [text] = leaf.pieces;
    const repeated = ending[at]?.pieces[0];
    if (
      leaf.field ||
      typeof text !== 'string' ||
      typeof repeated !== 'string' ||
      !text.startsWith(repeated.trimEnd())
    ) {
      return;
    }
    if (text !== repeated) return void rest.set(leaf, [text.slice(repeated.trimEnd().length), ...leaf.pieces.slice(1)]);
    rest.delete(leaf);
  }
}
