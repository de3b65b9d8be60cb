/** In a `point` action, the learner answers by tapping one or more targets in the step's picture. */
import { ok } from '#base/result.ts';
import type { PickedIds } from '#content/actions/options.ts';
import { targetsToOptions } from '#content/actions/point.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import type { ActionAuthoring } from '../action-authoring.ts';
import { resolveCorrectOptions } from '#authoring/parse/resolve-options.ts';
import { checkStepOptions, describeMissingReason, checkUnseenOptionPictures, listWrongPicks } from './options.ts';

export const pointAuthoring: ActionAuthoring<StepActionOf<'point'>, PickedIds> = {
  picture: 'needed',
  isHandsOn: true,
  usesSimulator: false,
  seconds: 10,
  textsRead: () => [],
  issues: (ask) => [
    ...checkStepOptions(ask, targetsToOptions(ask.value), ask.value.isSeveral ? 'several' : 'one'),
    ...checkUnseenOptionPictures(ask, targetsToOptions(ask.value), ask.value.isSeveral === true),
  ],
  describeMissingReason: (ask, pickedIds) =>
    describeMissingReason(targetsToOptions(ask), pickedIds, ask.isSeveral === true),
  resolveAnswers: (ask, runSimulation) => {
    const targets = resolveCorrectOptions(ask.targets, ask.decidedBy, runSimulation);
    return targets.ok ? ok({ ...ask, decidedBy: undefined, targets: targets.value }) : targets;
  },
  sample: {
    kind: 'point',
    prompt: 'Which places have a quay?',
    isSeveral: true,
    targets: [
      { id: 'north', name: 'North', isRight: true, why: 'Look at both shores.' },
      { id: 'south', name: 'South', isRight: true, why: 'The ferry lands somewhere.' },
      { id: 'buoy', name: 'The buoy', at: [160, 20], why: 'A buoy floats.' },
    ],
  },
  wrongAnswers: (ask) => listWrongPicks(targetsToOptions(ask), ask.isSeveral === true),
  enter: async (driver, { targets, isSeveral }, pickedIds) => {
    if (!isSeveral) return driver.press(targets.find(({ id }) => pickedIds.includes(id))?.name ?? '');
    for (const { id, name } of targets) await driver.mark(name, pickedIds.includes(id));
    return driver.press('Submit');
  },
};
