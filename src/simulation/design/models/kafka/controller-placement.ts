/** Where Kafka's controllers stand. */
import type { SettingValues } from '#simulation/design/model.ts';

export interface ControllerPlacement {
  /** The brokers of the partition that are controllers too. Some partition usually lies on exactly those. */
  readonly onBrokers: readonly number[];
  /** The zone of each controller that holds no replica of the partition. */
  readonly elsewhere: readonly number[];
}

/** `zones` has the zone of each broker. */
export function placeControllers(
  { controllers, controllerZones }: SettingValues,
  zones: readonly number[],
): ControllerPlacement {
  if (controllers === 'few') return { onBrokers: [0], elsewhere: [] };
  if (controllers === 'five') return { onBrokers: [], elsewhere: [0, 0, 1, 1, 2] };
  const isSpread = controllerZones === 'spread';
  if (controllers === 'separate') {
    return { onBrokers: [], elsewhere: isSpread ? [0, 1, 2] : [0, 0, zones.includes(1) ? 1 : 0] };
  }
  const brokers = zones.map((_, at) => at);
  const firstOfEachZone = brokers.filter((at) => zones[at] !== zones[at - 1]);
  const onBrokers = [...new Set([...firstOfEachZone, ...brokers])].slice(0, 3);
  return { onBrokers, elsewhere: (isSpread ? [2, 1] : [0, 0]).slice(0, 3 - onBrokers.length) };
}
