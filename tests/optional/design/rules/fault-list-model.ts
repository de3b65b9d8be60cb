import type { FaultKind } from '#optional/design/rules/faults.ts';
import type { DesignModel, DesignSystem, Harm, Severity } from '#optional/design/rules/model.ts';
import { fixedSetting } from '#optional/design/rules/model-settings.ts';

/** Each severity is also the ID of a setting and of a question. */
const harms: [Severity, Harm][] = [
  ['passing', 'staleRead'],
  ['outage', 'writesStop'],
  ['loss', 'lostWrite'],
];
const causes = [
  'never',
  'cut',
  'cut+cut',
  'cut+cut,crash A+cut',
  'cut+cut+cut',
  'cut+cut+cut,lostZone+cut',
  'crash A',
  'crash A,cut',
  'crash A,crash B',
  'crash A,lostZone',
];

/** The state is the sorted list of faults that have happened so far. */
const system: DesignSystem<string[], string> = {
  init: () => [],
  moves: () => ['crash A', 'crash B', 'cut', 'lostZone'],
  apply: (faults, move) => [...faults, move].toSorted(),
  key: (faults) => faults.join(),
  faultOf: (move) => move.split(' ')[0] as FaultKind,
  isRepair: () => false,
  hasSucceeded: () => true,
  sentence: (move) => move,
  events: () => [],
  board: (faults) => ({
    nodes: ['A', 'B'].map((name) => ({
      name,
      status: faults.includes(`crash ${name}`) ? 'down' : 'up',
      role: null,
      troubles: [],
      summary: {},
    })),
    messages: [],
  }),
};

/**
 * A fake model whose settings list the faults that cause each harm. For example, `cut+cut,crash A` means either two
 * cuts or a crash of A.
 */
export const faultListModel: DesignModel = {
  id: 'listed',
  settings: harms.map(([id]) =>
    fixedSetting(
      { id, label: id },
      'never',
      causes.map((cause) => [cause]),
    ),
  ),
  faults: ['crash', 'cut', 'lostZone'],
  questions: harms.map(([id, harm]) => ({ id, harm, severity: id, title: id, text: id, effect: `cause the ${id}` })),
  searches: (settings) =>
    Object.fromEntries(
      harms.map(([id]) => {
        const faultLists = (settings[id] ?? '').split(',').map((faultList) => faultList.split('+').toSorted().join());
        return [id, { system, isHarmed: (faults: string[]) => faultLists.includes(faults.join()), outcome: () => '' }];
      }),
    ),
};
