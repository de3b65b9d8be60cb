/** Where the servers stand. A placement such as "1+2" counts the servers in each of up to three zones. */
import type { DesignSetting, SettingValues } from './model.ts';
import { alert, findIndices, mark, type StepEvent } from './step-events.ts';

const MOST_ZONES = 3;

/**
 * The setting `zones`. With `firstServer`, such as "The primary", the first server has a part of its own, so "1+2"
 * differs from "2+1". It starts with one zone, which flatters nobody, and keeps the number of zones when servers are added.
 */
export function zonesSetting(serverCount: (earlier: SettingValues) => number, firstServer?: string): DesignSetting {
  return {
    id: 'zones',
    label: 'Where are the servers?',
    help: `A zone is anything that can fail as a whole, such as a data centre or a rack.${firstServer ? ` ${firstServer} starts in the first zone.` : ''}`,
    choices: (earlier) =>
      placements(serverCount(earlier), firstServer !== undefined).map((counts) => ({
        value: counts.join('+'),
        label:
          counts.length === 1
            ? 'All in one zone'
            : `${counts.join(' + ')} in ${counts.length === 2 ? 'two' : 'three'} zones`,
      })),
    initial: (earlier, lost = '') => {
      const count = serverCount(earlier);
      const zones = Math.min(count, lost.split('+').length, MOST_ZONES);
      return Array.from({ length: zones }, (_, zone) => Math.ceil((count - zone) / zones)).join('+');
    },
  };
}

/** Like `zonesSetting`, for a product that spreads its replicas evenly over the zones by itself. */
export function evenZonesSetting(serverCount: (earlier: SettingValues) => number): DesignSetting {
  const setting = zonesSetting(serverCount);
  const isEven = (counts: readonly number[]): boolean => Math.max(...counts) - Math.min(...counts) <= 1;
  return {
    ...setting,
    choices: (earlier) => setting.choices(earlier).filter(({ value }) => isEven(value.split('+').map(Number))),
  };
}

/** Joins the keys of servers so that it does not matter who is who within a zone, or which zone is which. */
export function keyByZone(servers: readonly string[], zones?: readonly number[]): string {
  const groups: string[][] = [];
  servers.forEach((server, at) => (groups[zones?.[at] ?? 0] ??= []).push(server));
  return groups
    .map((group) => group.sort().join())
    .sort()
    .join('|');
}

/** The zone of each server, counted from 0: "1+2" gives 0, 1, 1. */
export const parseZonePlacement = (placement: string): readonly number[] =>
  placement.split('+').flatMap((count, zone) => Array.from({ length: Number(count) }, () => zone));

export const zoneName = (zone: number): string => `Zone ${zone + 1}`;

/** What a lost zone draws. `zones` has the zone of each node. */
export const zoneLossEvents = (zones: readonly number[], zone: number, name = zoneName(zone)): readonly StepEvent[] => [
  alert(`${name} is lost`),
  mark(
    'stop',
    findIndices(zones, (each) => each === zone),
    'lost',
  ),
];

function placements(count: number, isFirstSpecial: boolean): readonly (readonly number[])[] {
  const all: number[][] = [];
  for (let first = count; first >= 1; first--) {
    for (let second = count - first; second >= 0; second--) {
      const third = count - first - second;
      if (third <= second && (isFirstSpecial || second <= first)) all.push([first, second, third].filter(Boolean));
    }
  }
  return all.sort((one, other) => one.length - other.length);
}
