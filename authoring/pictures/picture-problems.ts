/** All that is wrong with the picture of a step, in each of its states. The content check and the preview both ask here. */
import { getActionRules } from '#content/actions/actions.ts';
import { applyPictureChange, isStructuredPicture } from '#content/figures/picture-changes.ts';
import type { PictureChange, StepPicture } from '#content/figures/picture.ts';
import { buildOpeningPicture, listPictureStates } from '#content/lessons/step-pictures.ts';
import type { Step, PointTarget } from '#content/lessons/step.ts';
import { isTableOrLogs, layOutPicture, getTargetPartId } from '#view/figures/pictures/lay-out-picture.ts';
import { DEFAULT_PICTURE_WIDTH_PX } from '#view/figures/pictures/sketch.ts';
import { quoteValue } from '#authoring/parse/describe-schema.ts';
import { findPictureChangeErrors, checkPartReference } from './change-errors.ts';
import { findSemanticErrors, checkShortRows } from './semantic-errors.ts';
import { findLayoutProblems } from './layout-problems.ts';
import { salvagePicture, removeContradictoryParts } from './salvage-picture.ts';

/** A fault that a picture takes over from the one that it is based on is listed only for that one. */
export interface PictureProblems {
  /** What makes no sense, such as a change of a part that is not there. */
  readonly errors: readonly string[];
  /** The rows of a table that lack cells. */
  readonly shortRows: readonly string[];
  /** What would look broken on the screen, among the parts that make sense. */
  readonly flaws: readonly string[];
  readonly isInPixels: boolean;
  /** Whether it has no errors, neither of its own nor from the picture that it is based on. */
  readonly canBeDrawn: boolean;
}

const SOUND: PictureProblems = { errors: [], shortRows: [], flaws: [], isInPixels: false, canBeDrawn: true };

export function findPictureProblems(steps: readonly Step[], step: Step): PictureProblems {
  const { errors, shortRows, flaws, isInPixels, canBeDrawn } = allFaults(steps, step);
  const base = baseOf(steps, step);
  const isFaultless = errors.length + shortRows.length + flaws.length === 0;
  const inherited = base && !isFaultless ? allFaults(steps, base) : SOUND;
  const own = (reasons: readonly string[], known: readonly string[]): readonly string[] =>
    [...new Set(reasons)].filter((reason) => !known.includes(reason));
  return {
    errors: own(errors, inherited.errors),
    shortRows: own(shortRows, inherited.shortRows),
    flaws: own(flaws, inherited.flaws),
    isInPixels,
    canBeDrawn,
  };
}

function allFaults(steps: readonly Step[], step: Step): PictureProblems {
  const opening = buildOpeningPicture(steps, step);
  if (!opening) return SOUND;
  const isInPixels = !isStructuredPicture(opening);
  // Without the picture that it is based on, all the parts that a picture changes would seem to be missing.
  if (hasLostBase(steps, step)) return { ...SOUND, errors: baseErrors(steps, step), isInPixels, canBeDrawn: false };
  const first = salvagePicture(opening);
  if (!first) return { ...SOUND, errors: baseErrors(steps, step), canBeDrawn: false };
  const later = listPictureStates(first, step).filter((state) => state !== first);
  const states = [first, ...later.flatMap((state) => salvagePicture(state) ?? [])];
  const withKind = states.filter(isStructuredPicture);
  const drawable = states.flatMap((state) => removeContradictoryParts(state, withKind) ?? []);
  const targets = targetsOf(step).map((target) => ({
    target,
    errors: targetErrors(first, target, drawable[0] === first),
  }));
  const errors = [
    ...baseErrors(steps, step),
    ...errorsOfChanges(first, step),
    ...withKind.flatMap((state) => findSemanticErrors(state, withKind)),
    ...targets.flatMap((each) => each.errors),
  ];
  const soundTargets = targets.flatMap((each) => (each.errors.length === 0 ? [each.target] : []));
  return {
    errors,
    shortRows: states.flatMap(checkShortRows),
    // The parts of a picture in pixels cannot be told apart in this way, so it is laid out only if all make sense.
    flaws:
      isInPixels && errors.length > 0
        ? []
        : drawable.flatMap((state) => findLayoutProblems(state, drawable, soundTargets)),
    isInPixels,
    canBeDrawn: errors.length === 0,
  };
}

const targetsOf = ({ ask }: Step): readonly PointTarget[] => (ask && getActionRules(ask).targets?.(ask)) ?? [];

const baseIdOf = ({ picture }: Step): string | undefined =>
  picture && !isStructuredPicture(picture) ? picture.basedOn : undefined;

const baseOf = (steps: readonly Step[], step: Step): Step | undefined =>
  steps.slice(0, steps.indexOf(step)).find(({ id, picture }) => picture && id === baseIdOf(step));

function hasLostBase(steps: readonly Step[], step: Step): boolean {
  const base = baseOf(steps, step);
  return base ? hasLostBase(steps, base) : baseIdOf(step) !== undefined;
}

function baseErrors(steps: readonly Step[], step: Step): readonly string[] {
  const { picture } = step;
  if (!picture || isStructuredPicture(picture)) return [];
  const base = baseOf(steps, step);
  if (!base) {
    return picture.basedOn
      ? [`no earlier step ${picture.basedOn} has a picture`]
      : findPictureChangeErrors({ meaning: '' }, picture);
  }
  const before = hasLostBase(steps, base) ? undefined : buildOpeningPicture(steps, base);
  const readable = before && salvagePicture(before);
  return readable ? findPictureChangeErrors(readable, picture) : [];
}

function errorsOfChanges(opening: StepPicture, { ask, after }: Step): readonly string[] {
  const named = (before: StepPicture, change: PictureChange): readonly string[] =>
    findPictureChangeErrors(before, change).map((error) =>
      isStructuredPicture(before) ? `in the change ${quoteValue(change.meaning)}: ${error}` : error,
    );
  const rules = ask && getActionRules(ask);
  const told = after && salvagePicture(applyPictureChange(opening, ask && rules?.describe(ask).change));
  return [
    ...((ask && rules?.changes?.(ask)) ?? []).flatMap((change) => named(opening, change)),
    ...(told ? named(told, after) : []),
  ];
}

function targetErrors(opening: StepPicture, target: PointTarget, canBeLaidOut: boolean): readonly string[] {
  const { id, at, size, label } = target;
  const isDrawn = () =>
    !canBeLaidOut ||
    isTableOrLogs(opening) ||
    layOutPicture(opening, [opening], [], DEFAULT_PICTURE_WIDTH_PX).areaOf(target) !== undefined;
  if (!isStructuredPicture(opening)) return isDrawn() ? [] : [`the target ${id} is no node and has no place`];
  if (at ?? size ?? label) {
    return [
      `the target ${quoteValue(id)} is a part of the picture, so it has no “at”, “size” or “label”. For answers that are only words, use “choose”.`,
    ];
  }
  const unknown = checkPartReference(opening, getTargetPartId(target));
  if (unknown.length > 0) return unknown.map((error) => `for the target ${quoteValue(id)}, ${error}`);
  return isDrawn()
    ? []
    : [`the target ${quoteValue(id)} names ${quoteValue(getTargetPartId(target))}, which cannot be tapped`];
}
