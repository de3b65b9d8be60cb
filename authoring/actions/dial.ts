import { dialPositionsToOptions } from '#content/actions/dial.ts';
import type { PickedIds } from '#content/actions/options.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import type { ActionAuthoring } from '../action-authoring.ts';
import { markAsFlaw, issueAt, issueIf } from '../issue.ts';
import { checkStepOptions, listWrongPicks } from './options.ts';

export const dialAuthoring: ActionAuthoring<StepActionOf<'dial'>, PickedIds> = {
  picture: 'needed',
  isHandsOn: true,
  usesSimulator: false,
  seconds: 10,
  textsRead: () => [],
  issues: (ask) => {
    const { positions, readings = [], varies } = ask.value;
    return [
      // The dial is set to one position, but several positions may be correct.
      ...checkStepOptions(ask, dialPositionsToOptions(ask.value), 'several'),
      ...markAsFlaw(issueIf(positions[0]?.isRight === true, ask, '', 'the dial must not start at the answer')),
      ...positions
        .filter(({ values = [] }) => values.length !== readings.length)
        .map(({ id }) => issueAt(ask, '', `the position ${id} needs a value for each reading`)),
      ...positions
        .filter(({ value }) => (value === undefined) !== (varies === undefined))
        .map(({ id }) =>
          issueAt(ask, '', `the position ${id} has a “value” exactly if the dial says what it “varies”`),
        ),
      ...positions
        .filter(({ picture }) => !picture && (varies === undefined || readings.length === 0))
        .map(({ id }) =>
          issueAt(
            ask,
            '',
            `the position ${id} needs a “picture” with its “meaning”, unless the dial has “varies” and “readings”`,
          ),
        ),
    ];
  },
  describeMissingReason: () =>
    'each side of the dial needs a reason, in “tooLow” and “tooHigh” or in the “why” of its positions',
  sample: {
    kind: 'dial',
    prompt: 'At which depth does a keel of three metres float?',
    name: 'Depth',
    tooLow: 'The keel touches the ground.',
    positions: [2, 3, 4].map((metres) => ({
      id: `depth-${metres}`,
      label: `${metres} m`,
      picture: { meaning: `The water is ${metres} m deep.` },
      isRight: metres > 3,
    })),
  },
  wrongAnswers: (ask) => listWrongPicks(dialPositionsToOptions(ask), false),
  enter: async (driver, { positions }, [pickedId]) => {
    await driver.turn(positions.findIndex(({ id }) => id === pickedId));
    await driver.press('Submit');
  },
};
