import { ok } from '#base/result.ts';
import type { Picked } from '#content/actions/options.ts';
import { targetsAsOptions } from '#content/actions/point.ts';
import type { AskOf } from '#content/lessons/step.ts';
import type { ActionForAuthors } from '../action-authoring.ts';
import { decidedOptions } from '#authoring/parse/resolve-options.ts';
import { optionIssues, reasonWanted, unseenPictures, wrongPicks } from './options.ts';

export const pointForAuthors: ActionForAuthors<AskOf<'point'>, Picked> = {
  picture: 'needed',
  isHandsOn: true,
  usesSimulator: false,
  seconds: 10,
  textsRead: () => [],
  issues: (ask) => [
    ...optionIssues(ask, targetsAsOptions(ask.value), ask.value.isSeveral ? 'several' : 'one'),
    ...unseenPictures(ask, targetsAsOptions(ask.value), ask.value.isSeveral === true),
  ],
  askForReason: (ask, picked) => reasonWanted(targetsAsOptions(ask), picked, ask.isSeveral === true),
  decided: (ask, runSimulation) => {
    const targets = decidedOptions(ask.targets, ask.decidedBy, runSimulation);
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
  wrongAnswers: (ask) => wrongPicks(targetsAsOptions(ask), ask.isSeveral === true),
  enter: async (reader, { targets, isSeveral }, picked) => {
    if (!isSeveral) return reader.press(targets.find(({ id }) => picked.includes(id))?.name ?? '');
    for (const { id, name } of targets) await reader.mark(name, picked.includes(id));
    return reader.press('Submit');
  },
};
