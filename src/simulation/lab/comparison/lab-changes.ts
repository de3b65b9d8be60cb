/** The changes with which a run can be played again. */
import { formatList } from '#base/format-list.ts';
import { resolveProtocolOptions, validateLabSettings, resolveClusterSize } from '../assessment.ts';
import { buildLabConfig, type LabConfig } from '../lab-config.ts';
import { labLimits, type LabSettings } from '../lab-settings.ts';
import { formatVirtualTime } from '../lab-text.ts';
import { groupNodesByPartition, type OriginalRun } from './original-run.ts';

export interface LabChange extends Offer {
  readonly setUp: LabConfig;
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

export function listLabChanges(original: OriginalRun): readonly LabChange[] {
  const { setUp } = original;
  const { entry, settings, names } = setUp;
  const offers =
    settings.broken === undefined
      ? [...optionOffers(setUp), ...sizeOffers(setUp), ...networkOffers(setUp), ...ruleOffers(setUp)]
      : [mending, ...networkOffers(setUp)];
  return offers.flatMap((offer): LabChange[] => {
    const changed = { ...getBaseLabSettings(setUp), ...offer.part };
    const made = validateLabSettings(entry, changed) === null ? buildLabConfig(entry, changed) : null;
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

export const isNetworkChange = ({ part }: LabChange): boolean => part.loss !== undefined || part.latency !== undefined;

/** The settings without those that only said where a link opens the run. */
export function getBaseLabSettings({ settings, faults }: LabConfig): LabSettings {
  const { position: _position, script: _script, time: _time, told, ask: _ask, ...rest } = settings;
  const { change: _change, changed: _changed, ...own } = rest;
  return told ? { ...own, faults } : own;
}

/** A smaller cluster must still have every node that has crashed or paused, and somebody on each side of a cut. */
function keepsFaults(original: OriginalRun, kept: readonly string[]): boolean {
  const isKept = (node: number): boolean => kept.includes(original.setUp.names[node] ?? '');
  return (
    original.faults.every(({ move }) => !('node' in move) || isKept(move.node)) &&
    groupNodesByPartition(original).every((side) => side.some(isKept))
  );
}

const mending: Offer = {
  id: 'mend',
  name: 'Fix the broken rule',
  group: 'switch',
  part: { broken: undefined },
};

function optionOffers({ entry, settings, guide }: LabConfig): readonly Offer[] {
  const values = resolveProtocolOptions(entry, settings);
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
    const text = (number: number): string => (isTime ? formatVirtualTime(number, entry) : `${number}`);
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
  const name = `Turn on ${formatList(off.map((option) => entry.optionFields?.[option]?.label ?? ''))}`;
  return [...single, { ...setting(Object.fromEntries(off.map((option) => [option, true]))), name, group: 'switch' }];
}

function sizeOffers({ entry, settings }: LabConfig): readonly Offer[] {
  if (settings.requests) return [];
  const size = resolveClusterSize(entry, settings);
  const values = resolveProtocolOptions(entry, settings);
  return (entry.sizes ?? [])
    .filter((to) => to !== size && Math.abs(to - size) <= 2)
    .toSorted((one, other) => one - other)
    .map((to) => {
      const then = resolveProtocolOptions(entry, { ...settings, size: to });
      const following = Object.entries(entry.optionFields ?? {}).flatMap(([option, { label }]) =>
        then[option] === values[option] ? [] : [`“${label}” becomes ${String(then[option])}`],
      );
      return {
        id: `size~${to}`,
        name: `${entry.sizeLabel ?? 'Servers'}: ${to} instead of ${size}`,
        group: 'number',
        note: following.length > 0 ? `As a result, ${formatList(following)}.` : undefined,
        part: { size: to },
      };
    });
}

function networkOffers({ timed }: LabConfig): readonly Offer[] {
  const { latency, loss } = timed.link;
  const losing: Offer =
    loss > 0
      ? { id: 'loss~0', name: 'Don’t lose any messages', group: 'number', part: { loss: 0 } }
      : { id: 'loss~0.1', name: 'Lose one message in ten', group: 'number', part: { loss: 0.1 } };
  const slower = [latency[0] * 3, latency[1] * 3] as const;
  if (slower[1] === 0 || slower[1] > labLimits.latency[1]) return [losing];
  return [
    losing,
    { id: 'slower', name: 'Make the network three times slower', group: 'number', part: { latency: slower } },
  ];
}

const ruleOffers = ({ entry }: LabConfig): readonly Offer[] =>
  Object.entries(entry.brokenRules).map(([broken, name]) => ({
    id: `without~${broken}`,
    name,
    group: 'rule',
    part: { broken },
  }));
