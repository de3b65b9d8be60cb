import { sampleRun } from '#study/assessment/kinds/samples.ts';
import { ok } from '#base/result.ts';
import type { Picked } from '#content/actions/options.ts';
import type { AskOf } from '#content/lessons/step.ts';
import type { ActionForAuthors } from '../action-authoring.ts';
import { asFlaw, issueAt, issueIf, partAt } from '../issue.ts';
import { runErrors } from '../lint/runs.ts';
import { decidedOptions } from '#authoring/parse/resolve-options.ts';
import { listOfOptions } from './options.ts';

export const predictForAuthors: ActionForAuthors<AskOf<'predict'>, Picked> = {
  ...listOfOptions,
  picture: 'own',
  isHandsOn: true,
  usesSimulator: false,
  // The reader chooses, and then watches the run.
  seconds: 40,
  issues: (ask) => {
    const { run, shownBefore, options } = ask.value;
    return [
      ...listOfOptions.issues(ask),
      ...runErrors(run).map(([path, reason]) => issueAt(partAt(ask, 'run', run), path, reason)),
      ...asFlaw(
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
  decided: (ask, runSimulation) => {
    const options = decidedOptions(ask.options, ask.run.simulation, runSimulation);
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
  awaited: 'text=your prediction',
};
