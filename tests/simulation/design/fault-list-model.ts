import type { FaultKind } from '#simulation/design/faults.ts';
import type { DesignModel, DesignSystem, Harm, Severity } from '#simulation/design/model.ts';
import { fixedSetting } from '#simulation/design/model-settings.ts';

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

const system: DesignSystem<string[], string> = {
  init: () => [],
  moves: () => ['crash A', 'crash B', 'cut', 'lostZone'],
  apply: (struck, move) => [...struck, move].toSorted(),
  key: (struck) => struck.join(),
  faultOf: (move) => move.split(' ')[0] as FaultKind,
  isRepair: () => false,
  hasSucceeded: () => true,
  sentence: (move) => move,
  events: () => [],
  board: (struck) => ({
    nodes: ['A', 'B'].map((name) => ({
      name,
      status: struck.includes(`crash ${name}`) ? 'down' : 'up',
      role: null,
      troubles: [],
      summary: {},
    })),
    messages: [],
  }),
};

/** A model whose settings simply list the faults that do each harm: `cut+cut,crash A` means two cuts, or a crash of A. */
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
        const ways = (settings[id] ?? '').split(',').map((way) => way.split('+').toSorted().join());
        return [id, { system, isHarmed: (struck: string[]) => ways.includes(struck.join()), outcome: () => '' }];
      }),
    ),
};
