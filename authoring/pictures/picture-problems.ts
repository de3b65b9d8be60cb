/** All that is wrong with the picture of a step, in each of its states. The content check and the preview both ask here. */
import { rulesOf } from '#content/actions/actions.ts';
import { changedPicture, hasKind } from '#content/figures/picture-changes.ts';
import type { PictureChange, StepPicture } from '#content/figures/picture.ts';
import { openingPicture, statesOfPicture } from '#content/lessons/step-pictures.ts';
import type { Step, Target } from '#content/lessons/step.ts';
import { isTable, layOut, partOf } from '#view/figures/pictures/lay-out-picture.ts';
import { USUAL_PX } from '#view/figures/pictures/sketch.ts';
import { quoted } from '#authoring/parse/describe-schema.ts';
import { changeErrors, unknownPart } from './change-errors.ts';
import { meaningErrors, shortRowsIn } from './semantic-errors.ts';
import { screenFlaws } from './layout-problems.ts';
import { wellFormed, withoutContradictions } from './salvage-picture.ts';

/** A fault that a picture takes over from the one that it is based on is listed only for that one. */
export interface PictureFaults {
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

const SOUND: PictureFaults = { errors: [], shortRows: [], flaws: [], isInPixels: false, canBeDrawn: true };

export function pictureFaults(steps: readonly Step[], step: Step): PictureFaults {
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

function allFaults(steps: readonly Step[], step: Step): PictureFaults {
  const opening = openingPicture(steps, step);
  if (!opening) return SOUND;
  const isInPixels = !hasKind(opening);
  // Without the picture that it is based on, all the parts that a picture changes would seem to be missing.
  if (hasLostBase(steps, step)) return { ...SOUND, errors: baseErrors(steps, step), isInPixels, canBeDrawn: false };
  const first = wellFormed(opening);
  if (!first) return { ...SOUND, errors: baseErrors(steps, step), canBeDrawn: false };
  const later = statesOfPicture(first, step).filter((state) => state !== first);
  const states = [first, ...later.flatMap((state) => wellFormed(state) ?? [])];
  const withKind = states.filter(hasKind);
  const drawable = states.flatMap((state) => withoutContradictions(state, withKind) ?? []);
  const targets = targetsOf(step).map((target) => ({
    target,
    errors: targetErrors(first, target, drawable[0] === first),
  }));
  const errors = [
    ...baseErrors(steps, step),
    ...errorsOfChanges(first, step),
    ...withKind.flatMap((state) => meaningErrors(state, withKind)),
    ...targets.flatMap((each) => each.errors),
  ];
  const soundTargets = targets.flatMap((each) => (each.errors.length === 0 ? [each.target] : []));
  return {
    errors,
    shortRows: states.flatMap(shortRowsIn),
    // The parts of a picture in pixels cannot be told apart in this way, so it is laid out only if all make sense.
    flaws:
      isInPixels && errors.length > 0 ? [] : drawable.flatMap((state) => screenFlaws(state, drawable, soundTargets)),
    isInPixels,
    canBeDrawn: errors.length === 0,
  };
}

const targetsOf = ({ ask }: Step): readonly Target[] => (ask && rulesOf(ask).targets?.(ask)) ?? [];

const baseIdOf = ({ picture }: Step): string | undefined =>
  picture && !hasKind(picture) ? picture.basedOn : undefined;

const baseOf = (steps: readonly Step[], step: Step): Step | undefined =>
  steps.slice(0, steps.indexOf(step)).find(({ id, picture }) => picture && id === baseIdOf(step));

function hasLostBase(steps: readonly Step[], step: Step): boolean {
  const base = baseOf(steps, step);
  return base ? hasLostBase(steps, base) : baseIdOf(step) !== undefined;
}

function baseErrors(steps: readonly Step[], step: Step): readonly string[] {
  const { picture } = step;
  if (!picture || hasKind(picture)) return [];
  const base = baseOf(steps, step);
  if (!base) {
    return picture.basedOn
      ? [`no earlier step ${picture.basedOn} has a picture`]
      : changeErrors({ meaning: '' }, picture);
  }
  const before = hasLostBase(steps, base) ? undefined : openingPicture(steps, base);
  const readable = before && wellFormed(before);
  return readable ? changeErrors(readable, picture) : [];
}

function errorsOfChanges(opening: StepPicture, { ask, after }: Step): readonly string[] {
  const named = (before: StepPicture, change: PictureChange): readonly string[] =>
    changeErrors(before, change).map((error) =>
      hasKind(before) ? `in the change ${quoted(change.meaning)}: ${error}` : error,
    );
  const rules = ask && rulesOf(ask);
  const told = after && wellFormed(changedPicture(opening, ask && rules?.told(ask).change));
  return [
    ...((ask && rules?.changes?.(ask)) ?? []).flatMap((change) => named(opening, change)),
    ...(told ? named(told, after) : []),
  ];
}

function targetErrors(opening: StepPicture, target: Target, canBeLaidOut: boolean): readonly string[] {
  const { id, at, size, label } = target;
  const isDrawn = () =>
    !canBeLaidOut || isTable(opening) || layOut(opening, [opening], [], USUAL_PX).areaOf(target) !== undefined;
  if (!hasKind(opening)) return isDrawn() ? [] : [`the target ${id} is no node and has no place`];
  if (at ?? size ?? label) {
    return [
      `the target ${quoted(id)} is a part of the picture, so it has no “at”, “size” or “label”. For answers that are only words, use “choose”.`,
    ];
  }
  const unknown = unknownPart(opening, partOf(target));
  if (unknown.length > 0) return unknown.map((error) => `for the target ${quoted(id)}, ${error}`);
  return isDrawn() ? [] : [`the target ${quoted(id)} names ${quoted(partOf(target))}, which cannot be tapped`];
}
