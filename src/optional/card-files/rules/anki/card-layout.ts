/**
 * Decides which parts of an Anki template appear on the card. In Anki, the back of a card replaces the front, so it
 * usually repeats it. Our cards show the answer below the question, so we remove that repetition from the back.
 *
 * A side is a list of segments, each of which is literal HTML or a field's placeholder. `template-parts.ts` parses them
 * into a tree of parts, whose leaves are text, fields and childless elements. We select the leaves to keep, and turn
 * those back into segments.
 */
import type { ParsedStylesheet, StyleContext } from '#optional/card-files/rules/html/css-rules.ts';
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

/** The note type's styling and behaviour, plus the number of the card that's being laid out. */
export interface NoteTypeDesign {
  readonly stylesheet: ParsedStylesheet;
  /** Whether a script or a tap could reveal content that's initially hidden. */
  readonly canRevealHidden: boolean;
  /** A cache of the layouts computed for this note type so far. */
  readonly layouts: Map<string, CardLayout>;
  /** The template number or cloze number, which CSS rules can target as `.card<number>`. */
  readonly cardNumber: number;
}

const MAX_CACHED_LAYOUTS = 200;

/** Returns the segments to show on each side. The result is cached, since most notes of a type have the same layout. */
export function getCardLayout(
  frontSegments: readonly TemplateSegment[],
  backSegments: readonly TemplateSegment[],
  design: NoteTypeDesign,
): CardLayout {
  const key = JSON.stringify([design.cardNumber, frontSegments, backSegments]);
  const layout = design.layouts.get(key) ?? computeLayout(frontSegments, backSegments, design);
  if (design.layouts.size < MAX_CACHED_LAYOUTS) design.layouts.set(key, layout);
  return layout;
}

const isFrontSidePlaceholder = (segment: TemplateSegment | undefined): boolean =>
  typeof segment === 'object' && segment.field === 'FrontSide';
/** Identifies a field together with its filters, as in "Text:cloze". Returns '' for a leaf without a field. */
const getFieldKey = ({ replacement }: TemplateLeaf): string =>
  replacement ? [replacement.field, ...replacement.filters].join(':') : '';
const collectFieldNames = (leaves: readonly TemplateLeaf[]): ReadonlySet<string> =>
  new Set(leaves.flatMap(({ replacement }) => replacement?.field ?? []));
const hasFilter = ({ replacement }: TemplateLeaf, filter: string): boolean =>
  replacement?.filters.includes(filter) === true;
/** True for `{{type:…}}` and `{{hint:…}}`, which Anki has the learner type or reveal. We move them to the back. */
const belongsOnBack = (leaf: TemplateLeaf): boolean => hasFilter(leaf, 'type') || hasFilter(leaf, 'hint');

function computeLayout(
  frontSegments: readonly TemplateSegment[],
  backSegments: readonly TemplateSegment[],
  { stylesheet, canRevealHidden, cardNumber }: NoteTypeDesign,
): CardLayout {
  // The elements that Anki puts around a card, which the note type's CSS may select.
  const ancestors = [['html'], ['body', '.card', `.card${cardNumber}`], ['div', '#qa']].map(
    (selectorKeys) => new Set(selectorKeys),
  );
  const styling = { sheets: [stylesheet], outer: ancestors };
  const frontSideIndex = backSegments.findIndex(isFrontSidePlaceholder);
  const front = parseTemplateParts(
    frontSegments.filter((segment) => !isFrontSidePlaceholder(segment)),
    styling,
  );
  // Expand the first `{{FrontSide}}` to a copy of the front, and drop any others. The placeholder itself goes before
  // and after the copy, so that `removeRepeatedFront` can find it.
  const back = parseTemplateParts(
    backSegments.flatMap((segment, index) => {
      if (index === frontSideIndex) return [segment, ...frontSegments, segment];
      return isFrontSidePlaceholder(segment) ? [] : [segment];
    }),
    styling,
  );
  const questionLeaves = selectQuestionLeaves(front.leaves);
  const clozeFields = collectFieldNames(questionLeaves.filter((leaf) => hasFilter(leaf, 'cloze')));
  // Our cards reveal a cloze in the question itself, so the back doesn't need its own copy of the cloze field.
  const backEntries = [...removeRepeatedFront(back.leaves, questionLeaves)].filter(
    ([leaf]) => !(hasFilter(leaf, 'cloze') && clozeFields.has(leaf.replacement?.field ?? '')),
  );
  const visibleBackLeaves = backEntries.flatMap(([leaf]) => (leaf.hiddenBy ? [] : leaf));
  const shownFields = new Set(collectFieldNames([...questionLeaves, ...visibleBackLeaves]));
  const backLacksAnswer = clozeFields.size === 0 && collectFieldNames(visibleBackLeaves).size === 0;
  // Whether a leaf has a field that isn't shown yet but should be. A hidden field only counts if the learner could
  // reveal it in Anki, or if there'd be no answer otherwise. The result changes as `shownFields` grows below.
  const shouldAddField = ({ replacement, hiddenBy }: TemplateLeaf): boolean =>
    replacement !== undefined &&
    !isFrontSidePlaceholder(replacement) &&
    !shownFields.has(replacement.field) &&
    (!hiddenBy || hiddenBy.isCollapsible || canRevealHidden || backLacksAnswer);
  // Backs often hide extra fields behind buttons. Reveal every collapsed `<details>`, and any other hidden container
  // that has a field to add.
  const revealedContainers = new Set(
    backEntries.flatMap(([leaf]) => (leaf.hiddenBy?.isCollapsible || shouldAddField(leaf) ? [leaf.hiddenBy] : [])),
  );
  const answerLeaves = new Map(backEntries.filter(([{ hiddenBy }]) => !hiddenBy || revealedContainers.has(hiddenBy)));
  for (const field of collectFieldNames([...answerLeaves.keys()])) shownFields.add(field);
  // Append any fields that still aren't shown, such as a hint from the front.
  const extraSegments: TemplateSegment[] = [];
  for (const leaf of [...front.leaves, ...back.leaves]) {
    if (!shouldAddField(leaf)) continue;
    shownFields.add(leaf.replacement?.field ?? '');
    extraSegments.push('<div>', ...leaf.segments, '</div>');
  }
  return {
    front: {
      segments: serialiseTemplateParts(front.parts, new Map(questionLeaves.map((leaf) => [leaf, leaf.segments]))),
      styling: front.styling,
    },
    back: { segments: [...serialiseTemplateParts(back.parts, answerLeaves), ...extraSegments], styling: back.styling },
  };
}

/**
 * Selects the front's leaves that make up the question. Some templates hide their question until a script has prepared
 * it, so if all of the question's fields are hidden, the first one is shown anyway.
 */
function selectQuestionLeaves(leaves: readonly TemplateLeaf[]): readonly TemplateLeaf[] {
  const candidates = leaves.filter((leaf) => !belongsOnBack(leaf));
  const clozeLeaves = candidates.filter(({ replacement }) => replacement && isClozeReplacement(replacement));
  // Anki's special fields, such as `Deck`, don't count as a question.
  const noteFieldLeaves = candidates.filter(
    ({ replacement }) => replacement && !/^(?:Tags|Type|Deck|Subdeck|Card|CardID|CardFlag)$/.test(replacement.field),
  );
  const mainLeaves = clozeLeaves.length > 0 ? clozeLeaves : noteFieldLeaves;
  const revealedLeaf = mainLeaves.every(({ hiddenBy }) => hiddenBy) ? mainLeaves[0] : undefined;
  return candidates.filter((leaf) => !leaf.hiddenBy || leaf === revealedLeaf);
}

/**
 * Returns the back's leaves and their segments, without the `{{FrontSide}}` copy or any leading part that repeats the
 * front.
 *
 * If the back has a divider (`<hr id=answer>`) with no new field above it, everything up to the divider is dropped.
 * Otherwise the repetition ends with the last of the leading fields that the question also has.
 */
function removeRepeatedFront(
  backLeaves: readonly TemplateLeaf[],
  questionLeaves: readonly TemplateLeaf[],
): ReadonlyMap<TemplateLeaf, readonly TemplateSegment[]> {
  const copyStart = backLeaves.findIndex(({ replacement }) => isFrontSidePlaceholder(replacement));
  const copyEnd = backLeaves.findLastIndex(({ replacement }) => isFrontSidePlaceholder(replacement));
  // Remove the copy, but keep the placeholder at `copyStart` to mark where it was.
  const leaves = backLeaves.filter((_, index) => index <= copyStart || index > copyEnd);
  const dividerIndex = leaves.findIndex(({ isAnswerDivider }) => isAnswerDivider);
  const questionFieldsToMatch = questionLeaves.map(getFieldKey).filter(Boolean);
  let lastRepeatedIndex = -1;
  let hasNewField = false;
  // Scan the visible fields above the divider, if any, and stop at the first one that isn't in the question.
  for (const [index, leaf] of leaves.slice(0, dividerIndex < 0 ? undefined : dividerIndex).entries()) {
    if (!leaf.replacement || (leaf.hiddenBy && index !== copyStart)) continue;
    const fieldIndex = questionFieldsToMatch.indexOf(getFieldKey(leaf));
    hasNewField = fieldIndex < 0 && index !== copyStart;
    if (hasNewField) break;
    lastRepeatedIndex = index;
    // Without a divider, the repetition ends at the copy, and each of the question's fields can only be repeated once.
    if (index === copyStart && dividerIndex < 0) break;
    if (fieldIndex >= 0 && dividerIndex < 0) questionFieldsToMatch.splice(fieldIndex, 1);
  }
  if (dividerIndex >= 0 && !hasNewField) lastRepeatedIndex = dividerIndex;
  // For a question like "{{A}} or {{B}}?", the back may show just one of those fields. That's the answer, so keep it.
  const isEitherOrQuestion =
    dividerIndex < 0 &&
    copyStart < 0 &&
    !hasNewField &&
    questionFieldsToMatch.length > 0 &&
    !questionLeaves.some((leaf) => hasFilter(leaf, 'cloze'));
  if (isEitherOrQuestion) lastRepeatedIndex = -1;
  const remainingLeaves = new Map(
    leaves
      .slice(lastRepeatedIndex + 1)
      .flatMap((leaf) => (isFrontSidePlaceholder(leaf.replacement) ? [] : [[leaf, leaf.segments] as const])),
  );
  // If the repetition ended with a field, also drop any repeated text that follows the field.
  const lastRepeatedLeaf = leaves[lastRepeatedIndex];
  if (lastRepeatedLeaf?.replacement && lastRepeatedIndex !== copyStart) {
    dropRepeatedEnding(
      remainingLeaves,
      questionLeaves.slice(
        questionLeaves.findLastIndex((leaf) => getFieldKey(leaf) === getFieldKey(lastRepeatedLeaf)) + 1,
      ),
    );
  }
  return remainingLeaves;
}

/**
 * Removes the text at the start of `remainingLeaves` that repeats the question's ending, such as the question mark in
 * "What is {{Term}}?". `questionEnding` is the question's leaves after the last repeated field.
 */
function dropRepeatedEnding(
  remainingLeaves: Map<TemplateLeaf, readonly TemplateSegment[]>,
  questionEnding: readonly TemplateLeaf[],
): void {
  for (const [index, leaf] of [...remainingLeaves.keys()].entries()) {
    const [text] = leaf.segments;
    const questionText = questionEnding[index]?.segments[0];
    if (
      leaf.replacement ||
      typeof text !== 'string' ||
      typeof questionText !== 'string' ||
      !text.startsWith(questionText.trimEnd())
    ) {
      return;
    }
    // This leaf continues differently, so trim the repeated part and stop.
    if (text !== questionText) {
      return void remainingLeaves.set(leaf, [text.slice(questionText.trimEnd().length), ...leaf.segments.slice(1)]);
    }
    remainingLeaves.delete(leaf);
  }
}
