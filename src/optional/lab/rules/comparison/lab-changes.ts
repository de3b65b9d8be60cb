/** Lists the changes that a run can be replayed with. */
import { formatList } from '#base/format-list.ts';
import { resolveProtocolOptions, validateLabSettings, resolveClusterSize } from '../assessment.ts';
import { buildLabConfig, type LabConfig } from '../lab-config.ts';
import { labLimits, type LabSettings } from '../lab-settings.ts';
import { formatVirtualTime } from '../lab-text.ts';
import { groupNodesByPartition, type OriginalRun } from './original-run.ts';

export interface LabChange extends ChangeOffer {
  /** The configuration with the change applied. */
  readonly setUp: LabConfig;
  /** The names of the nodes that the change adds. */
  readonly added: readonly string[];
}

/** A candidate change, which hasn't been validated or applied yet. */
interface ChangeOffer {
  /** Identifies the change in links. */
  readonly id: string;
  /** Such as "Turn on Pre-Vote". */
  readonly name: string;
  /** A `switch` toggles options or fixes a broken rule, a `number` changes a quantity, and a `rule` breaks a rule. */
  readonly group: 'switch' | 'number' | 'rule';
  /** Explains what a switch does, or a side effect of the change. */
  readonly note?: string | undefined;
  readonly settingsOverride: Partial<LabSettings>;
}

/** Lists the changes that give valid settings and differ from the original in just one respect. */
export function listLabChanges(original: OriginalRun): readonly LabChange[] {
  const { setUp } = original;
  const { entry, settings, names } = setUp;
  const offers =
    settings.broken === undefined
      ? [...listOptionOffers(setUp), ...listSizeOffers(setUp), ...listNetworkOffers(setUp), ...listRuleOffers(setUp)]
      : [fixRuleOffer, ...listNetworkOffers(setUp)];
  return offers.flatMap((offer): LabChange[] => {
    const changedSettings = { ...getBaseLabSettings(setUp), ...offer.settingsOverride };
    const configResult =
      validateLabSettings(entry, changedSettings) === null ? buildLabConfig(entry, changedSettings) : null;
    if (!configResult?.ok) return [];
    // A broken rule that comes with its own cluster would amount to two changes.
    const isSingleChange =
      offer.settingsOverride.size === undefined
        ? configResult.value.names.join() === names.join()
        : canReplayFaults(original, configResult.value.names);
    return isSingleChange
      ? [
          {
            ...offer,
            setUp: configResult.value,
            added: configResult.value.names.filter((name) => !names.includes(name)),
          },
        ]
      : [];
  });
}

export const isNetworkChange = ({ settingsOverride }: LabChange): boolean =>
  settingsOverride.loss !== undefined || settingsOverride.latency !== undefined;

/**
 * Returns the settings without the fields that only control where and how a link opens the run. Scripted faults
 * (`told`) are replaced by their parsed form, `faults`.
 */
export function getBaseLabSettings({ settings, faults }: LabConfig): LabSettings {
  const { position: _position, script: _script, time: _time, told, ask: _ask, ...rest } = settings;
  const { change: _change, changed: _changed, ...baseSettings } = rest;
  return told ? { ...baseSettings, faults } : baseSettings;
}

/**
 * A smaller cluster must still contain every node that crashed or paused, and a node on each side of every partition.
 */
function canReplayFaults(original: OriginalRun, remainingNames: readonly string[]): boolean {
  const isRemaining = (node: number): boolean => remainingNames.includes(original.setUp.names[node] ?? '');
  return (
    original.faults.every(({ move }) => !('node' in move) || isRemaining(move.node)) &&
    groupNodesByPartition(original).every((side) => side.some(isRemaining))
  );
}

const fixRuleOffer: ChangeOffer = {
  id: 'mend',
  name: 'Fix the broken rule',
  group: 'switch',
  settingsOverride: { broken: undefined },
};

function listOptionOffers({ entry, settings, guide }: LabConfig): readonly ChangeOffer[] {
  const optionValues = resolveProtocolOptions(entry, settings);
  const buildOverride = (options: Readonly<Record<string, unknown>>): Pick<ChangeOffer, 'id' | 'settingsOverride'> => ({
    // Such as `preVote~true_checkQuorum~true`.
    id: Object.entries(options)
      .map(([option, value]) => `${option}~${String(value)}`)
      .join('_'),
    settingsOverride: { options: { ...settings.options, ...options } },
  });
  const singleOptionOffers = Object.entries(entry.optionFields ?? {}).flatMap(([option, field]): ChangeOffer[] => {
    const { label, range = [0, 20], isTime } = field;
    const value = optionValues[option];
    if (typeof value !== 'number') {
      const name = `Turn ${value ? 'off' : 'on'} ${label.includes(' ') ? `“${label}”` : label}`;
      return [{ ...buildOverride({ [option]: !value }), name, group: 'switch', note: guide.switches?.[option] }];
    }
    const formatValue = (numericValue: number): string =>
      isTime ? formatVirtualTime(numericValue, entry) : `${numericValue}`;
    // Offer to step a small value by one, and to halve or double a larger one.
    return (value < 5 ? [value - 1, value + 1] : [Math.round(value / 2), value * 2])
      .filter((newValue) => newValue >= range[0] && newValue <= range[1])
      .map((newValue) => ({
        ...buildOverride({ [option]: newValue }),
        name: `${label}: ${formatValue(newValue)} instead of ${formatValue(value)}`,
        group: 'number',
      }));
  });
  // Some faults are only fixed by several switches together.
  const disabledSwitches = Object.keys(guide.switches ?? {}).filter((option) => optionValues[option] === false);
  if (disabledSwitches.length < 2) return singleOptionOffers;
  const name = `Turn on ${formatList(disabledSwitches.map((option) => entry.optionFields?.[option]?.label ?? ''))}`;
  return [
    ...singleOptionOffers,
    { ...buildOverride(Object.fromEntries(disabledSwitches.map((option) => [option, true]))), name, group: 'switch' },
  ];
}

/**
 * Offers the supported sizes that are within two of the current one. There are none if the settings have custom
 * requests, which are listed per node.
 */
function listSizeOffers({ entry, settings }: LabConfig): readonly ChangeOffer[] {
  if (settings.requests) return [];
  const size = resolveClusterSize(entry, settings);
  const optionValues = resolveProtocolOptions(entry, settings);
  return (entry.sizes ?? [])
    .filter((newSize) => newSize !== size && Math.abs(newSize - size) <= 2)
    .toSorted((a, b) => a - b)
    .map((newSize) => {
      const newOptionValues = resolveProtocolOptions(entry, { ...settings, size: newSize });
      const sideEffects = Object.entries(entry.optionFields ?? {}).flatMap(([option, { label }]) =>
        newOptionValues[option] === optionValues[option]
          ? []
          : [`“${label}” becomes ${String(newOptionValues[option])}`],
      );
      return {
        id: `size~${newSize}`,
        name: `${entry.sizeLabel ?? 'Servers'}: ${newSize} instead of ${size}`,
        group: 'number',
        note: sideEffects.length > 0 ? `As a result, ${formatList(sideEffects)}.` : undefined,
        settingsOverride: { size: newSize },
      };
    });
}

/**
 * Offers to turn message loss on or off, and to triple the latency if it's above zero and would stay within the limit.
 */
function listNetworkOffers({ timed }: LabConfig): readonly ChangeOffer[] {
  const { latency, loss } = timed.link;
  const lossOffer: ChangeOffer =
    loss > 0
      ? { id: 'loss~0', name: 'Don’t lose any messages', group: 'number', settingsOverride: { loss: 0 } }
      : { id: 'loss~0.1', name: 'Lose one message in ten', group: 'number', settingsOverride: { loss: 0.1 } };
  const slowerLatency = [latency[0] * 3, latency[1] * 3] as const;
  if (slowerLatency[1] === 0 || slowerLatency[1] > labLimits.latency[1]) return [lossOffer];
  return [
    lossOffer,
    {
      id: 'slower',
      name: 'Make the network three times slower',
      group: 'number',
      settingsOverride: { latency: slowerLatency },
    },
  ];
}

const listRuleOffers = ({ entry }: LabConfig): readonly ChangeOffer[] =>
  Object.entries(entry.brokenRules).map(([broken, name]) => ({
    id: `without~${broken}`,
    name,
    group: 'rule',
    settingsOverride: { broken },
  }));
