import { ok } from '#base/result.ts';
import type { Picked } from '#content/actions/options.ts';
import type { AskOf } from '#content/lessons/step.ts';
import type { ActionForAuthors } from '../action-authoring.ts';
import { decidedOptions } from '#authoring/parse/resolve-options.ts';
import { listOfOptions } from './options.ts';

export const chooseForAuthors: ActionForAuthors<AskOf<'choose'>, Picked> = {
  ...listOfOptions,
  picture: 'wanted',
  isHandsOn: false,
  usesSimulator: false,
  seconds: 10,
  decided: (ask, runSimulation) => {
    const options = decidedOptions(ask.options, ask.decidedBy, runSimulation);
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
