/** The changes with which a run can be played again. */
import { listed } from '#base/format-list.ts';
import { optionsOf, refusalOf, sizeOf } from '../assessment.ts';
import { labSetUp, type LabSetUp } from '../lab-config.ts';
import { limits, type LabSettings } from '../lab-settings.ts';
import { timeText } from '../lab-text.ts';
import { nodeGroupsOf, type Original } from './original-run.ts';

export interface Change extends Offer {
  readonly setUp: LabSetUp;
  /** The names of the nodes that it adds. */
  readonly added: readonly string[];
}

interface Offer {
  /** What links call it. */
  readonly id: string;
  /** Such as "Turn on Pre-Vote". */
  readonly name: string;
  readonly group: 'switch' | 'number' | 'rule';
  /** What a switch does, or what else follows from the change. */
  readonly note?: string | undefined;
  readonly part: Partial<LabSettings>;
}

export function changesOf(original: Original): readonly Change[] {
  const { setUp } = original;
  const { entry, settings, names } = setUp;
  const offers =
    settings.broken === undefined
      ? [...optionOffers(setUp), ...sizeOffers(setUp), ...networkOffers(setUp), ...ruleOffers(setUp)]
      : [mending, ...networkOffers(setUp)];
  return offers.flatMap((offer): Change[] => {
    const changed = { ...lasting(setUp), ...offer.part };
    const made = refusalOf(entry, changed) === null ? labSetUp(entry, changed) : null;
    if (!made?.ok) return [];
    // A rule that brings its own cluster along would be two changes.
    const isOneChange =
      offer.part.size === undefined
        ? made.value.names.join() === names.join()
        : keepsFaults(original, made.value.names);
    return isOneChange
      ? [{ ...offer, setUp: made.value, added: made.value.names.filter((name) => !names.includes(name)) }]
      : [];
  });
}

export const isOfNetwork = ({ part }: Change): boolean => part.loss !== undefined || part.latency !== undefined;

/** The settings without those that only said where a link opens the run. */
export function lasting({ settings, faults }: LabSetUp): LabSettings {
  const { position: _position, script: _script, time: _time, told, ask: _ask, ...rest } = settings;
  const { change: _change, changed: _changed, ...own } = rest;
  return told ? { ...own, faults } : own;
}

/** A smaller cluster must still have every node that has crashed or paused, and somebody on each side of a cut. */
function keepsFaults(original: Original, kept: readonly string[]): boolean {
  const isKept = (node: number): boolean => kept.includes(original.setUp.names[node] ?? '');
  return (
    original.faults.every(({ move }) => !('node' in move) || isKept(move.node)) &&
    nodeGroupsOf(original).every((side) => side.some(isKept))
  );
}

const mending: Offer = {
  id: 'mend',
  name: 'Fix the broken rule',
  group: 'switch',
  part: { broken: undefined },
};

function optionOffers({ entry, settings, guide }: LabSetUp): readonly Offer[] {
  const values = optionsOf(entry, settings);
  const setting = (options: Readonly<Record<string, unknown>>): Pick<Offer, 'id' | 'part'> => ({
    id: Object.entries(options)
      .map(([option, value]) => `${option}~${String(value)}`)
      .join('_'),
    part: { options: { ...settings.options, ...options } },
  });
  const single = Object.entries(entry.optionFields ?? {}).flatMap(([option, field]): Offer[] => {
    const { label, range = [0, 20], isTime } = field;
    const value = values[option];
    if (typeof value !== 'number') {
      const name = `Turn ${value ? 'off' : 'on'} ${label.includes(' ') ? `“${label}”` : label}`;
      return [{ ...setting({ [option]: !value }), name, group: 'switch', note: guide.switches?.[option] }];
    }
    const text = (number: number): string => (isTime ? timeText(number, entry) : `${number}`);
    return (value < 5 ? [value - 1, value + 1] : [Math.round(value / 2), value * 2])
      .filter((to) => to >= range[0] && to <= range[1])
      .map((to) => ({
        ...setting({ [option]: to }),
        name: `${label}: ${text(to)} instead of ${text(value)}`,
        group: 'number',
      }));
  });
  // Some faults take several cures together.
  const off = Object.keys(guide.switches ?? {}).filter((option) => values[option] === false);
  if (off.length < 2) return single;
  const name = `Turn on ${listed(off.map((option) => entry.optionFields?.[option]?.label ?? ''))}`;
  return [...single, { ...setting(Object.fromEntries(off.map((option) => [option, true]))), name, group: 'switch' }];
}

function sizeOffers({ entry, settings }: LabSetUp): readonly Offer[] {
  if (settings.requests) return [];
  const size = sizeOf(entry, settings);
  const values = optionsOf(entry, settings);
  return (entry.sizes ?? [])
    .filter((to) => to !== size && Math.abs(to - size) <= 2)
    .toSorted((one, other) => one - other)
    .map((to) => {
      const then = optionsOf(entry, { ...settings, size: to });
      const following = Object.entries(entry.optionFields ?? {}).flatMap(([option, { label }]) =>
        then[option] === values[option] ? [] : [`“${label}” becomes ${String(then[option])}`],
      );
      return {
        id: `size~${to}`,
        name: `${entry.sizeLabel ?? 'Servers'}: ${to} instead of ${size}`,
        group: 'number',
        note: following.length > 0 ? `As a result, ${listed(following)}.` : undefined,
        part: { size: to },
      };
    });
}

function networkOffers({ timed }: LabSetUp): readonly Offer[] {
  const { latency, loss } = timed.link;
  const losing: Offer =
    loss > 0
      ? { id: 'loss~0', name: 'Don’t lose any messages', group: 'number', part: { loss: 0 } }
      : { id: 'loss~0.1', name: 'Lose one message in ten', group: 'number', part: { loss: 0.1 } };
  const slower = [latency[0] * 3, latency[1] * 3] as const;
  if (slower[1] === 0 || slower[1] > limits.latency[1]) return [losing];
  return [
    losing,
    { id: 'slower', name: 'Make the network three times slower', group: 'number', part: { latency: slower } },
  ];
}

const ruleOffers = ({ entry }: LabSetUp): readonly Offer[] =>
  Object.entries(entry.brokenRules).map(([broken, name]) => ({
    id: `without~${broken}`,
    name,
    group: 'rule',
    part: { broken },
  }));
