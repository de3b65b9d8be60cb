/**
 * How servers are spread across zones. A placement such as "1+2" gives the number of servers in each of up to three
 * zones.
 */
import { assert } from '#base/assert.ts';
import type { DesignSetting, SettingValues } from './model.ts';
import { alert, findIndices, mark, type StepEvent } from './step-events.ts';

const MAX_ZONES = 3;

/**
 * Builds the `zones` setting. Pass `firstServerName`, such as "The primary", if the first server has a special role,
 * which makes "1+2" different from "2+1". The default is a single zone, so that no design looks safer than it is.
 * Adding servers keeps the current number of zones.
 */
export function zonesSetting(
  countServers: (earlierSettings: SettingValues) => number,
  firstServerName?: string,
): DesignSetting {
  return {
    id: 'zones',
    label: 'Where are the servers?',
    help: `A zone is anything that can fail as a whole, such as a data centre or a rack.${firstServerName ? ` ${firstServerName} starts in the first zone.` : ''}`,
    choices: (earlierSettings) =>
      listPlacements(countServers(earlierSettings), firstServerName !== undefined).map((counts) => ({
        value: counts.join('+'),
        label:
          counts.length === 1
            ? 'All in one zone'
            : `${counts.join(' + ')} in ${counts.length === 2 ? 'two' : 'three'} zones`,
      })),
    initial: (earlierSettings, previousPlacement = '') => {
      const serverCount = countServers(earlierSettings);
      const zoneCount = Math.min(serverCount, previousPlacement.split('+').length, MAX_ZONES);
      // Spread the servers as evenly as possible, with the larger zones first.
      return Array.from({ length: zoneCount }, (_, zone) => Math.ceil((serverCount - zone) / zoneCount)).join('+');
    },
  };
}

/** Like `zonesSetting`, but for a product that automatically spreads its replicas evenly across zones. */
export function evenZonesSetting(countServers: (earlierSettings: SettingValues) => number): DesignSetting {
  const setting = zonesSetting(countServers);
  const isEven = (counts: readonly number[]): boolean => Math.max(...counts) - Math.min(...counts) <= 1;
  return {
    ...setting,
    choices: (earlierSettings) =>
      setting.choices(earlierSettings).filter(({ value }) => isEven(value.split('+').map(Number))),
  };
}

/**
 * Combines the servers' states into a key that ignores the order of servers within a zone, and the order of the zones.
 * Each state must be packed into a whole number below 65,535, which becomes one character. `zones` gives each server's
 * zone. Without it, they're all in one.
 */
export function keyByZone(serverCodes: readonly number[], zones?: readonly number[]): string {
  // Each entry holds a server's code, with its zone in the two lowest bits.
  const entries: number[] = [];
  for (let server = 0; server < serverCodes.length; server++) {
    const zone = zones?.[server] ?? 0;
    assert(zone < MAX_ZONES, 'a state key only has room for three zones');
    entries.push((serverCodes[server] as number) * 4 + zone);
  }
  const zoneKeys = ['', '', ''];
  // Character 0 is left free to separate the zones.
  for (const entry of sortInPlace(entries)) zoneKeys[entry & 3] += String.fromCharCode((entry >> 2) + 1);
  return sortInPlace(zoneKeys).join('\0');
}

/**
 * An insertion sort. A search computes a key after every move, and on a handful of items, the built-in `sort` spends
 * most of its time allocating its work area.
 */
function sortInPlace<Item extends number | string>(items: Item[]): Item[] {
  for (let end = 1; end < items.length; end++) {
    const item = items[end] as Item;
    let index = end;
    for (; index > 0 && (items[index - 1] as Item) > item; index--) items[index] = items[index - 1] as Item;
    items[index] = item;
  }
  return items;
}

/** Returns each server's zone, counting from 0. For example, "1+2" gives 0, 1, 1. */
export const parseZonePlacement = (placement: string): readonly number[] =>
  placement.split('+').flatMap((count, zone) => Array.from({ length: Number(count) }, () => zone));

export const zoneName = (zone: number): string => `Zone ${zone + 1}`;

/** Returns the timeline events for a lost zone. `nodeZones` gives each node's zone. */
export const zoneLossEvents = (
  nodeZones: readonly number[],
  zone: number,
  name = zoneName(zone),
): readonly StepEvent[] => [
  alert(`${name} is lost`),
  mark(
    'stop',
    findIndices(nodeZones, (nodeZone) => nodeZone === zone),
    'lost',
  ),
];

/**
 * Lists the distinct ways to spread servers across up to three zones, fewest zones first. Each gives the server count
 * per zone, in descending order. If `isFirstSpecial`, the first zone can have any size.
 */
function listPlacements(serverCount: number, isFirstSpecial: boolean): readonly (readonly number[])[] {
  const placements: number[][] = [];
  for (let firstCount = serverCount; firstCount >= 1; firstCount--) {
    for (let secondCount = serverCount - firstCount; secondCount >= 0; secondCount--) {
      const thirdCount = serverCount - firstCount - secondCount;
      if (thirdCount <= secondCount && (isFirstSpecial || secondCount <= firstCount)) {
        placements.push([firstCount, secondCount, thirdCount].filter(Boolean));
      }
    }
  }
  return placements.sort((a, b) => a.length - b.length);
}
