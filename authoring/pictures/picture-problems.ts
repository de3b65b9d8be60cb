/**
 * Finds every problem with a step's picture, in each of its states. The states are the picture that the step opens
 * with, and the versions that its action and its answer produce. Both the content check and the preview use this.
 */
import { getActionRules } from '#content/actions/actions.ts';
import { applyPictureChange, isStructuredPicture } from '#content/figures/picture-changes.ts';
import type { PictureChange, StepPicture } from '#content/figures/picture.ts';
import { buildOpeningPicture, listPictureStates } from '#content/lessons/step-pictures.ts';
import type { Step, PointTarget } from '#content/lessons/step.ts';
import { isTableOrLogs, layOutPicture, getTargetPartId } from '#view/figures/pictures/lay-out-picture.ts';
import { DEFAULT_PICTURE_WIDTH_PX } from '#view/figures/pictures/canvas.ts';
import { quoteValue } from '#authoring/parse/describe-schema.ts';
import { findPictureChangeErrors, checkPartReference } from './change-errors.ts';
import { findSemanticErrors, checkShortRows } from './semantic-errors.ts';
import { findLayoutProblems } from './layout-problems.ts';
import { salvagePicture, removeContradictoryParts } from './salvage-picture.ts';

/** A problem that a picture inherits from the one that it's `basedOn` is only listed for that base picture. */
export interface PictureProblems {
  /** Logical errors, such as a change to a part that doesn't exist. */
  readonly errors: readonly string[];
  /** Messages about table rows that have too few cells. */
  readonly shortRows: readonly string[];
  /** Layout problems among the valid parts, which would look broken on screen. */
  readonly flaws: readonly string[];
  /** Whether the picture is positioned in pixels, rather than laid out automatically from its `kind`. */
  readonly isInPixels: boolean;
  /** Whether the picture has no errors, including inherited ones. */
  readonly canBeDrawn: boolean;
}

const NO_PROBLEMS: PictureProblems = { errors: [], shortRows: [], flaws: [], isInPixels: false, canBeDrawn: true };

/** `steps` are the steps of the same section, which the picture can be `basedOn`. */
export function findPictureProblems(steps: readonly Step[], step: Step): PictureProblems {
  const { errors, shortRows, flaws, isInPixels, canBeDrawn } = findOwnAndInheritedProblems(steps, step);
  const baseStep = findBaseStep(steps, step);
  const hasNoProblems = errors.length + shortRows.length + flaws.length === 0;
  const inherited = baseStep && !hasNoProblems ? findOwnAndInheritedProblems(steps, baseStep) : NO_PROBLEMS;
  const excludeInherited = (reasons: readonly string[], inheritedReasons: readonly string[]): readonly string[] =>
    [...new Set(reasons)].filter((reason) => !inheritedReasons.includes(reason));
  return {
    errors: excludeInherited(errors, inherited.errors),
    shortRows: excludeInherited(shortRows, inherited.shortRows),
    flaws: excludeInherited(flaws, inherited.flaws),
    isInPixels,
    canBeDrawn,
  };
}

function findOwnAndInheritedProblems(steps: readonly Step[], step: Step): PictureProblems {
  const openingPicture = buildOpeningPicture(steps, step);
  if (!openingPicture) return NO_PROBLEMS;
  const isInPixels = !isStructuredPicture(openingPicture);
  // Stop here if the base picture is missing, or else every part that this picture changes would be reported as missing
  // too.
  if (hasMissingBase(steps, step)) {
    return { ...NO_PROBLEMS, errors: findBaseErrors(steps, step), isInPixels, canBeDrawn: false };
  }
  // Drop invalid values here, and contradictory parts below, so that the rest of the picture can still be checked.
  const initialState = salvagePicture(openingPicture);
  if (!initialState) return { ...NO_PROBLEMS, errors: findBaseErrors(steps, step), canBeDrawn: false };
  const laterStates = listPictureStates(initialState, step).filter((state) => state !== initialState);
  const states = [initialState, ...laterStates.flatMap((state) => salvagePicture(state) ?? [])];
  const structuredStates = states.filter(isStructuredPicture);
  const drawableStates = states.flatMap((state) => removeContradictoryParts(state, structuredStates) ?? []);
  const checkedTargets = getStepTargets(step).map((target) => ({
    target,
    errors: findTargetErrors(initialState, target, drawableStates[0] === initialState),
  }));
  const errors = [
    ...findBaseErrors(steps, step),
    ...findStepChangeErrors(initialState, step),
    ...structuredStates.flatMap((state) => findSemanticErrors(state, structuredStates)),
    ...checkedTargets.flatMap((checkedTarget) => checkedTarget.errors),
  ];
  const validTargets = checkedTargets.flatMap((checkedTarget) =>
    checkedTarget.errors.length === 0 ? [checkedTarget.target] : [],
  );
  return {
    errors,
    shortRows: states.flatMap(checkShortRows),
    // We can't separate the valid and invalid parts of a pixel picture, so its layout is only checked if it has no
    // errors.
    flaws:
      isInPixels && errors.length > 0
        ? []
        : drawableStates.flatMap((state) => findLayoutProblems(state, drawableStates, validTargets)),
    isInPixels,
    canBeDrawn: errors.length === 0,
  };
}

const getStepTargets = ({ ask }: Step): readonly PointTarget[] => (ask && getActionRules(ask).targets?.(ask)) ?? [];

const getBaseStepId = ({ picture }: Step): string | undefined =>
  picture && !isStructuredPicture(picture) ? picture.basedOn : undefined;

const findBaseStep = (steps: readonly Step[], step: Step): Step | undefined =>
  steps.slice(0, steps.indexOf(step)).find(({ id, picture }) => picture && id === getBaseStepId(step));

/** Whether any picture in the chain of `basedOn` references names a step that isn't an earlier step with a picture. */
function hasMissingBase(steps: readonly Step[], step: Step): boolean {
  const baseStep = findBaseStep(steps, step);
  return baseStep ? hasMissingBase(steps, baseStep) : getBaseStepId(step) !== undefined;
}

/** Checks that the base picture exists, and that this picture's changes to it are valid. */
function findBaseErrors(steps: readonly Step[], step: Step): readonly string[] {
  const { picture } = step;
  if (!picture || isStructuredPicture(picture)) return [];
  const baseStep = findBaseStep(steps, step);
  if (!baseStep) {
    // Without `basedOn`, this is a standalone pixel picture, so check it as a change to an empty one.
    return picture.basedOn
      ? [`no earlier step ${picture.basedOn} has a picture`]
      : findPictureChangeErrors({ meaning: '' }, picture);
  }
  const basePicture = hasMissingBase(steps, baseStep) ? undefined : buildOpeningPicture(steps, baseStep);
  const salvagedBase = basePicture && salvagePicture(basePicture);
  return salvagedBase ? findPictureChangeErrors(salvagedBase, picture) : [];
}

/** Checks the changes that the step's action makes to the picture, and the step's `after`. */
function findStepChangeErrors(openingPicture: StepPicture, { ask, after }: Step): readonly string[] {
  const checkChange = (before: StepPicture, change: PictureChange): readonly string[] =>
    findPictureChangeErrors(before, change).map((error) =>
      isStructuredPicture(before) ? `in the change ${quoteValue(change.meaning)}: ${error}` : error,
    );
  const rules = ask && getActionRules(ask);
  // `after` is applied on top of any change that the correct answer makes.
  const answeredPicture =
    after && salvagePicture(applyPictureChange(openingPicture, ask && rules?.describe(ask).change));
  return [
    ...((ask && rules?.changes?.(ask)) ?? []).flatMap((change) => checkChange(openingPicture, change)),
    ...(answeredPicture ? checkChange(answeredPicture, after) : []),
  ];
}

/**
 * Checks that a tap target refers to something that's drawn. If the picture can't be laid out, it's assumed to be
 * drawn.
 */
function findTargetErrors(openingPicture: StepPicture, target: PointTarget, canBeLaidOut: boolean): readonly string[] {
  const { id, at, size, label } = target;
  const isDrawn = () =>
    !canBeLaidOut ||
    isTableOrLogs(openingPicture) ||
    layOutPicture(openingPicture, [openingPicture], [], DEFAULT_PICTURE_WIDTH_PX).areaOf(target) !== undefined;
  if (!isStructuredPicture(openingPicture)) return isDrawn() ? [] : [`the target ${id} is no node and has no place`];
  if (at ?? size ?? label) {
    return [
      `the target ${quoteValue(id)} is a part of the picture, so it has no “at”, “size” or “label”. For answers that are only words, use “choose”.`,
    ];
  }
  const referenceErrors = checkPartReference(openingPicture, getTargetPartId(target));
  if (referenceErrors.length > 0) return referenceErrors.map((error) => `for the target ${quoteValue(id)}, ${error}`);
  return isDrawn()
    ? []
    : [`the target ${quoteValue(id)} names ${quoteValue(getTargetPartId(target))}, which cannot be tapped`];
}
