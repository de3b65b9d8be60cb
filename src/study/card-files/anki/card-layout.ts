/**
 * Decides which parts of its templates a card shows. In Anki, the back of a card replaces the front, so it usually
 * repeats it. Our cards show the answer below the question, so we remove that repetition from the back.
 */
import type { ParsedStylesheet, StyleContext } from '../css-rules.ts';
import { type TemplateLeaf, serialiseTemplateParts, parseTemplateParts } from './template-parts.ts';
import { isClozeReplacement, type TemplateSegment } from './template.ts';

export interface SideLayout {
  readonly segments: readonly TemplateSegment[];
  readonly styling: StyleContext;
}

interface CardLayout {
  readonly front: SideLayout;
  readonly back: SideLayout;
}

/** The note type's styling and behaviour, which apply to its templates. */
export interface NoteTypeDesign {
  readonly sheet: ParsedStylesheet;
  /** Whether a script or a tap could reveal content that's initially hidden. */
  readonly canRevealHidden: boolean;
  /** A cache of the layouts computed for this note type so far. */
  readonly layouts: Map<string, CardLayout>;
  /** The template number or cloze number, which CSS rules can target as `.card<number>`. */
  readonly number: number;
}

const MAX_CACHED_LAYOUTS = 200;

export function getCardLayout(
  frontSegments: readonly TemplateSegment[],
  backSegments: readonly TemplateSegment[],
  design: NoteTypeDesign,
): CardLayout {
  const key = JSON.stringify([design.number, frontSegments, backSegments]);
  const layout = design.layouts.get(key) ?? computeLayout(frontSegments, backSegments, design);
  if (design.layouts.size < MAX_CACHED_LAYOUTS) design.layouts.set(key, layout);
  return layout;
}

const isFrontSide = (segment: TemplateSegment | undefined): boolean =>
  typeof segment === 'object' && segment.field === 'FrontSide';
const getFieldKey = ({ field }: TemplateLeaf): string => (field ? [field.field, ...field.filters].join(':') : '');
const collectFieldNames = (leaves: readonly TemplateLeaf[]): ReadonlySet<string> =>
  new Set(leaves.flatMap(({ field }) => field?.field ?? []));
const hasFilter = ({ field }: TemplateLeaf, filter: string): boolean => field?.filters.includes(filter) === true;
/** Whether the learner would type or reveal this field on the front. We show such fields on the back instead. */
const belongsOnBack = (leaf: TemplateLeaf): boolean => hasFilter(leaf, 'type') || hasFilter(leaf, 'hint');

function computeLayout(
  frontSegments: readonly TemplateSegment[],
  backSegments: readonly TemplateSegment[],
  { sheet, canRevealHidden, number }: NoteTypeDesign,
): CardLayout {
  // The elements that Anki puts around a card, which the note type's CSS may select.
  const outer = [['html'], ['body', '.card', `.card${number}`], ['div', '#qa']].map((keys) => new Set(keys));
  const styling = { sheets: [sheet], outer };
  const frontSideIndex = backSegments.findIndex(isFrontSide);
  const front = parseTemplateParts(
    frontSegments.filter((segment) => !isFrontSide(segment)),
    styling,
  );
  // Expand the first `{{FrontSide}}` to a copy of the front, between two markers so that we can find it again.
  const back = parseTemplateParts(
    backSegments.flatMap((segment, index) => {
      if (index === frontSideIndex) return [segment, ...frontSegments, segment];
      return isFrontSide(segment) ? [] : [segment];
    }),
    styling,
  );
  const questionLeaves = selectQuestionLeaves(front.leaves);
  const clozeFields = collectFieldNames(questionLeaves.filter((leaf) => hasFilter(leaf, 'cloze')));
  const backEntries = [...removeRepeatedFront(back.leaves, questionLeaves)].filter(
    ([leaf]) => !(hasFilter(leaf, 'cloze') && clozeFields.has(leaf.field?.field ?? '')),
  );
  const visibleBackLeaves = backEntries.flatMap(([leaf]) => (leaf.cover ? [] : leaf));
  const shownFields = new Set(collectFieldNames([...questionLeaves, ...visibleBackLeaves]));
  const needsAnswer = clozeFields.size === 0 && collectFieldNames(visibleBackLeaves).size === 0;
  const shouldAddField = ({ field, cover }: TemplateLeaf): boolean =>
    field !== undefined &&
    !isFrontSide(field) &&
    !shownFields.has(field.field) &&
    (!cover || cover.isCollapsible || canRevealHidden || needsAnswer);
  // Backs often hide extra fields behind buttons, but our cards show them straight away.
  const revealedContainers = new Set(
    backEntries.flatMap(([leaf]) => (leaf.cover?.isCollapsible || shouldAddField(leaf) ? [leaf.cover] : [])),
  );
  const answerLeaves = new Map(backEntries.filter(([{ cover }]) => !cover || revealedContainers.has(cover)));
  for (const field of collectFieldNames([...answerLeaves.keys()])) shownFields.add(field);
  // Append any fields that still aren't shown, such as a hint from the front.
  const extras: TemplateSegment[] = [];
  for (const leaf of [...front.leaves, ...back.leaves]) {
    if (!shouldAddField(leaf)) continue;
    shownFields.add(leaf.field?.field ?? '');
    extras.push('<div>', ...leaf.pieces, '</div>');
  }
  return {
    front: {
      segments: serialiseTemplateParts(front.parts, new Map(questionLeaves.map((leaf) => [leaf, leaf.pieces]))),
      styling: front.styling,
    },
    back: { segments: [...serialiseTemplateParts(back.parts, answerLeaves), ...extras], styling: back.styling },
  };
}

/**
 * Selects the front's leaves that make up the question. Some templates hide their question until a script has prepared
 * it, so if all of the question's fields are hidden, the first one is shown anyway.
 */
function selectQuestionLeaves(leaves: readonly TemplateLeaf[]): readonly TemplateLeaf[] {
  const candidates = leaves.filter((leaf) => !belongsOnBack(leaf));
  const clozeLeaves = candidates.filter(({ field }) => field && isClozeReplacement(field));
  const noteFieldLeaves = candidates.filter(
    ({ field }) => field && !/^(?:Tags|Type|Deck|Subdeck|Card|CardID|CardFlag)$/.test(field.field),
  );
  const mainLeaves = clozeLeaves.length > 0 ? clozeLeaves : noteFieldLeaves;
  const revealedLeaf = mainLeaves.every(({ cover }) => cover) ? mainLeaves[0] : undefined;
  return candidates.filter((leaf) => !leaf.cover || leaf === revealedLeaf);
}

/**
 * Returns the back's leaves and their segments, without the `{{FrontSide}}` copy or any leading part that repeats the
 * front.
 */
function removeRepeatedFront(
  backLeaves: readonly TemplateLeaf[],
  questionLeaves: readonly TemplateLeaf[],
): ReadonlyMap<TemplateLeaf, readonly TemplateSegment[]> {
  const copyStart = backLeaves.findIndex(({ field }) => isFrontSide(field));
  const copyEnd = backLeaves.findLastIndex(({ field }) => isFrontSide(field));
  const leaves = backLeaves.filter((_, index) => index <= copyStart || index > copyEnd);
  const answerLineIndex = leaves.findIndex(({ isAnswerLine }) => isAnswerLine);
  const unrepeatedFields = questionLeaves.map(getFieldKey).filter(Boolean);
  let lastRepeatedIndex = -1;
  let hasNewField = false;
  for (const [index, leaf] of leaves.slice(0, answerLineIndex < 0 ? undefined : answerLineIndex).entries()) {
    if (!leaf.field || (leaf.cover && index !== copyStart)) continue;
    const fieldIndex = unrepeatedFields.indexOf(getFieldKey(leaf));
    hasNewField = fieldIndex < 0 && index !== copyStart;
    if (hasNewField) break;
    lastRepeatedIndex = index;
    if (index === copyStart && answerLineIndex < 0) break;
    if (fieldIndex >= 0 && answerLineIndex < 0) unrepeatedFields.splice(fieldIndex, 1);
  }
  if (answerLineIndex >= 0 && !hasNewField) lastRepeatedIndex = answerLineIndex;
  // The back of "{{A}} or {{B}}?" may consist of just one of those fields, which is then the answer, not a repetition.
  const isChoice =
    answerLineIndex < 0 &&
    copyStart < 0 &&
    !hasNewField &&
    unrepeatedFields.length > 0 &&
    !questionLeaves.some((leaf) => hasFilter(leaf, 'cloze'));
  if (isChoice) lastRepeatedIndex = -1;
  const remainingLeaves = new Map(
    leaves
      .slice(lastRepeatedIndex + 1)
      .flatMap((leaf) => (isFrontSide(leaf.field) ? [] : [[leaf, leaf.pieces] as const])),
  );
  const lastRepeatedLeaf = leaves[lastRepeatedIndex];
  if (lastRepeatedLeaf?.field && lastRepeatedIndex !== copyStart) {
    dropRepeatedEnding(
      remainingLeaves,
      questionLeaves.slice(
        questionLeaves.findLastIndex((leaf) => getFieldKey(leaf) === getFieldKey(lastRepeatedLeaf)) + 1,
      ),
    );
  }
  return remainingLeaves;
}

/** Removes repeated text after the question's last field, such as the question mark in "What is {{Term}}?". */
function dropRepeatedEnding(
  remainingLeaves: Map<TemplateLeaf, readonly TemplateSegment[]>,
  questionEnding: readonly TemplateLeaf[],
): void {
  for (const [index, leaf] of [...remainingLeaves.keys()].entries()) {
    const [text] = leaf.pieces;
    const questionText = questionEnding[index]?.pieces[0];
    if (
      leaf.field ||
      typeof text !== 'string' ||
      typeof questionText !== 'string' ||
      !text.startsWith(questionText.trimEnd())
    ) {
      return;
    }
    if (text !== questionText) {
      return void remainingLeaves.set(leaf, [text.slice(questionText.trimEnd().length), ...leaf.pieces.slice(1)]);
    }
    remainingLeaves.delete(leaf);
  }
}
