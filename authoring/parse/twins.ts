/**
 * Expands a question in the source format into the items that learners are asked: the original, and its twin if it has
 * one.
 */
import { isDeepEqual } from '#base/deep-equal.ts';
import { failed, ok, type Result } from '#base/result.ts';
import type { SourceItem, SourceNumericItem, SourceSingleItem } from '#content/questions/check-file.ts';
import type { Item, ItemOf, Twin } from '#content/questions/item.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { applyPictureChange } from '#content/figures/picture-changes.ts';
import type { StructuredPicture, PictureChange } from '#content/figures/picture.ts';
import { appendUnit } from '#content/questions/append-unit.ts';
import { issueAt, locateChild, type ContentIssue, type Located } from '../issue.ts';
import { findPictureChangeErrors } from '../pictures/change-errors.ts';
import { comparePictures } from '../pictures/difference.ts';
import { resolveCorrectOptions } from './resolve-options.ts';
import type { RunSimulation } from './expand-runs.ts';

type TwinnableItem = ItemOf<'single' | 'numeric'>;
/** The twin's own fields. Its text is the original's, with the phrase `fact` replaced by `instead`. */
type TwinChanges = Pick<
  NonNullable<SourceNumericItem['twin']>,
  'id' | 'rev' | 'revReason' | 'fact' | 'instead' | 'picture' | 'idea' | 'teaches' | 'card' | 'solution'
>;
type WithResolvedSolution<Source> = Omit<Source, 'solution'> & Pick<Item, 'solution'>;
type SourcePicture = NonNullable<TwinChanges['picture']>;
type ItemsResult = Result<readonly Located<Item>[], ContentIssue>;

/** Returns one item, or two if the question has a twin. Only single-choice and numeric questions can have one. */
export function expandTwins(source: Located<SourceItem>, runSimulation: RunSimulation): ItemsResult {
  const { value } = source;
  if (value.kind !== 'single' && value.kind !== 'numeric') return ok([{ ...source, value }]);
  const resolvedSolution = resolveSolution(value.picture, value.solution);
  if (!resolvedSolution.ok) return failed(issueAt(source, 'solution.picture', resolvedSolution.error));
  const solution = resolvedSolution.value;
  if (value.kind === 'single') return expandSingleChoice({ ...source, value: { ...value, solution } }, runSimulation);
  return expandNumeric({ ...source, value: { ...value, solution } });
}

function expandSingleChoice(
  source: Located<WithResolvedSolution<SourceSingleItem>>,
  runSimulation: RunSimulation,
): ItemsResult {
  // `decidedBy` is a simulation that determines the correct option. Otherwise, a twin names its correct option in
  // `right`.
  const { twin, decidedBy, ...rest } = source.value;
  const options = resolveCorrectOptions(rest.options, decidedBy, runSimulation);
  if (!options.ok) return failed(issueAt(source, 'options', options.error));
  const original = { ...rest, options: options.value };
  if (!twin) return ok([{ ...source, value: original }]);

  const optionIds = original.options.map(({ id }) => id);
  if (Object.keys(twin.whys).toSorted().join() !== optionIds.toSorted().join()) {
    return failed(issueAt(source, 'twin.whys', `it needs a reason for each of ${optionIds.join(', ')}, and no other`));
  }
  if ((twin.right === undefined) === (twin.decidedBy === undefined)) {
    return failed(issueAt(source, 'twin', 'a twin has either right or decidedBy'));
  }
  const unresolvedTwinOptions = rest.options.map(({ id, text, said, unsaid }) => ({
    id,
    text,
    why: twin.whys[id] ?? '',
    ...(twin.decidedBy ? { said, unsaid } : { isRight: id === twin.right }),
  }));
  const twinOptions = resolveCorrectOptions(unresolvedTwinOptions, twin.decidedBy, runSimulation);
  if (!twinOptions.ok) return failed(issueAt(source, 'twin.decidedBy', twinOptions.error));
  return buildTwinPair(source, original, { ...original, options: twinOptions.value }, twin);
}

function expandNumeric(source: Located<WithResolvedSolution<SourceNumericItem>>): ItemsResult {
  const { twin, ...original } = source.value;
  if (!twin) return ok([{ ...source, value: original }]);
  const { answer, why, traps } = twin;
  // Each twin accepts answers within `tolerance` of its own, so the two ranges mustn't overlap.
  if (Math.abs(answer - original.answer) <= 2 * original.tolerance) {
    return failed(issueAt(source, 'twin.answer', 'no number may be right for both twins'));
  }
  return buildTwinPair(source, original, { ...original, answer, why, traps }, twin);
}

/**
 * Builds both items, each with a `twin` field that describes the other. `withTwinAnswers` is a copy of the original
 * item with the twin's answers.
 */
function buildTwinPair(
  source: Located<unknown>,
  original: TwinnableItem,
  withTwinAnswers: TwinnableItem,
  changes: TwinChanges,
): ItemsResult {
  const { id, rev, revReason, fact, instead } = changes;
  const { idea = original.idea, teaches = original.teaches, card = original.card } = changes;
  const twinText = buildTwinText(source, original, changes);
  if (!twinText.ok) return twinText;
  const twinPicture = buildTwinPicture(original.picture, changes.picture);
  if (!twinPicture.ok) return failed(issueAt(source, 'twin.picture', twinPicture.error));
  const resolvedSolution = resolveSolution(twinPicture.value, changes.solution);
  if (!resolvedSolution.ok) return failed(issueAt(source, 'twin.solution.picture', resolvedSolution.error));
  const twinItem = {
    ...withTwinAnswers,
    ...twinText.value,
    picture: twinPicture.value,
    id,
    rev,
    revReason,
    idea,
    teaches,
    card,
    solution: resolvedSolution.value,
  };
  if (formatAnswer(original) === formatAnswer(twinItem)) {
    return failed(issueAt(source, 'twin', `both twins have the answer “${formatAnswer(original)}”`));
  }
  const describeTwin = (counterpart: TwinnableItem, currentItem: TwinnableItem): Twin => ({
    id: counterpart.id,
    ...(changes.picture &&
      currentItem.picture &&
      counterpart.picture &&
      comparePictures(currentItem.picture, counterpart.picture)),
    answer: formatAnswer(counterpart),
  });
  return ok([
    { ...source, value: { ...original, twin: { ...describeTwin(twinItem, original), fact, instead } } },
    locateChild(source, 'twin', {
      ...twinItem,
      twin: { ...describeTwin(original, twinItem), fact: instead, instead: fact },
    }),
  ]);
}

/**
 * Replaces `fact` with `instead`. The fact has to occur exactly once across the text and the prompt. A twin that
 * changes the picture can omit both, and keep the text.
 */
function buildTwinText(
  source: Located<unknown>,
  { text, prompt }: TwinnableItem,
  { fact, instead, picture }: TwinChanges,
): Result<Pick<Item, 'text' | 'prompt'>, ContentIssue> {
  if (picture && fact === undefined && instead === undefined) return ok({ text, prompt });
  if (fact === undefined || instead === undefined) {
    return failed(issueAt(source, 'twin', 'a twin has fact and instead, or a picture, or all three'));
  }
  const textSegments = text?.split(fact);
  const promptSegments = prompt.split(fact);
  // Splitting gives one more segment than there are matches, for each of the two strings.
  const occurrenceCount = (textSegments?.length ?? 1) + promptSegments.length - 2;
  const searchedFields = text === undefined ? 'the prompt' : 'the text or the prompt';
  if (occurrenceCount !== 1) {
    return failed(
      issueAt(source, 'twin.fact', `it must stand in ${searchedFields} once, not ${occurrenceCount} times`),
    );
  }
  if (markupToPlainText(fact) === markupToPlainText(instead)) {
    return failed(issueAt(source, 'twin.instead', 'it changes nothing'));
  }
  return ok({ text: textSegments?.join(instead), prompt: promptSegments.join(instead) });
}

/** Returns the twin's picture: the original, a complete replacement, or the original with a change applied. */
function buildTwinPicture(
  original: StructuredPicture | undefined,
  change: TwinChanges['picture'],
): Result<StructuredPicture | undefined, string> {
  if (!change) return ok(original);
  if (!original) return failed('the question has no picture that its twin could change');
  return isCompletePicture(change) ? requireVisibleChange(original, change) : applyCheckedChange(original, change);
}

/** A solution's picture can be written as a change to the question's picture. This turns it into a complete picture. */
function resolveSolution(
  questionPicture: StructuredPicture | undefined,
  solution: TwinChanges['solution'],
): Result<Item['solution'], string> {
  if (!solution) return ok(undefined);
  const { picture } = solution;
  if (!picture || isCompletePicture(picture)) return ok({ ...solution, picture });
  if (!questionPicture) return failed('the question has no picture that its solution could change');
  // The solution replaces the question's picture, so screen reader users still need the facts in that picture's
  // `meaning`.
  const changedPicture = applyCheckedChange(questionPicture, {
    ...picture,
    meaning: `${questionPicture.meaning} ${picture.meaning}`,
  });
  return changedPicture.ok ? ok({ ...solution, picture: changedPicture.value }) : changedPicture;
}

const isCompletePicture = (picture: SourcePicture): picture is StructuredPicture =>
  picture.kind !== undefined && picture.kind !== 'change';

function applyCheckedChange(original: StructuredPicture, change: PictureChange): Result<StructuredPicture, string> {
  const errors = findPictureChangeErrors(original, change);
  return errors.length > 0
    ? failed(errors.join('; '))
    : requireVisibleChange(original, applyPictureChange(original, change) as StructuredPicture);
}

/** Returns `changed`, or fails if it only differs in `meaning`, which is the description for screen readers. */
function requireVisibleChange(
  original: StructuredPicture,
  changed: StructuredPicture,
): Result<StructuredPicture, string> {
  const isSame = isDeepEqual(original, { ...changed, meaning: original.meaning });
  return isSame ? failed('it changes nothing that can be seen') : ok(changed);
}

function formatAnswer(item: TwinnableItem): string {
  if (item.kind === 'numeric') return appendUnit(item.answer.toLocaleString('en'), item.unit);
  return item.options.find(({ isRight }) => isRight)?.text ?? '';
}
