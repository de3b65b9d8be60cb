import { ok } from '#base/result.ts';
import type { PickedIds } from '#content/actions/options.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import type { ActionAuthoring } from '../action-authoring.ts';
import { resolveCorrectOptions } from '#authoring/parse/resolve-options.ts';
import { optionListAuthoring } from './options.ts';

export const chooseAuthoring: ActionAuthoring<StepActionOf<'choose'>, PickedIds> = {
  ...optionListAuthoring,
  picture: 'wanted',
  isHandsOn: false,
  usesSimulator: false,
  seconds: 10,
  // If the author supplied a simulation in `decidedBy`, its run decides which options are correct.
  resolveAnswers: (ask, runSimulation) => {
    const options = resolveCorrectOptions(ask.options, ask.decidedBy, runSimulation);
    return options.ok ? ok({ ...ask, options: options.value, decidedBy: undefined }) : options;
  },
  sample: {
    kind: 'choose',
    prompt: 'How many harbours does a ferry need?',
    options: [
      { id: 'one', text: 'One', why: 'It has to land somewhere.' },
      { id: 'two', text: 'Two', isRight: true },
      { id: 'three', text: 'Three', why: 'A ferry makes no round trip.' },
    ],
  },
};
