/** In a `predict` action, the learner sees the first `shownBefore` events of a run and predicts what happens next. */
import { sampleRun } from '#study/assessment/kinds/samples.ts';
import { ok } from '#base/result.ts';
import type { PickedIds } from '#content/actions/options.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import type { ActionAuthoring } from '../action-authoring.ts';
import { markAsFlaw, issueAt, issueIf, locateChild } from '../issue.ts';
import { findRunErrors } from '../lint/runs.ts';
import { resolveCorrectOptions } from '#authoring/parse/resolve-options.ts';
import { optionListAuthoring } from './options.ts';

export const predictAuthoring: ActionAuthoring<StepActionOf<'predict'>, PickedIds> = {
  ...optionListAuthoring,
  picture: 'own',
  isHandsOn: true,
  usesSimulator: false,
  // The learner picks an option and then watches the run.
  seconds: 40,
  issues: (ask) => {
    const { run, shownBefore, options } = ask.value;
    return [
      ...optionListAuthoring.issues(ask),
      ...findRunErrors(run).map(([path, reason]) => issueAt(locateChild(ask, 'run', run), path, reason)),
      ...markAsFlaw(
        issueIf(
          options.some(({ picture }) => picture),
          ask,
          'options',
          'the run is the picture, so no option has one',
        ),
      ),
      ...issueIf(shownBefore >= run.events.length, ask, '', 'nothing is left to predict'),
    ];
  },
  resolveAnswers: (ask, runSimulation) => {
    const options = resolveCorrectOptions(ask.options, ask.run.simulation, runSimulation);
    return options.ok ? ok({ ...ask, options: options.value }) : options;
  },
  sample: {
    kind: 'predict',
    prompt: 'Does the client get an answer?',
    title: 'A payment',
    run: sampleRun,
    shownBefore: 1,
    options: [
      { id: 'yes', text: 'Yes', why: 'Nothing brings the answer back.' },
      { id: 'no', text: 'No', isRight: true },
    ],
  },
  readySelector: 'text=your prediction',
};
