/** Decides which brokers and zones Kafka's controllers run in. */
import type { SettingValues } from '#optional/design/rules/model.ts';

export interface ControllerPlacement {
  /**
   * The partition's brokers that are also controllers. There's usually some partition with replicas on exactly those
   * brokers.
   */
  readonly onBrokers: readonly number[];
  /** The zone of each controller that doesn't hold a replica of the partition. */
  readonly elsewhere: readonly number[];
}

/**
 * `zones` holds the zone of each broker. The `controllers` setting is `few` (one or two), `five` (dedicated),
 * `separate` (three dedicated) or `combined`.
 */
export function placeControllers(
  { controllers, controllerZones }: SettingValues,
  zones: readonly number[],
): ControllerPlacement {
  // Two controllers tolerate no more failures than one, so the model uses one.
  if (controllers === 'few') return { onBrokers: [0], elsewhere: [] };
  if (controllers === 'five') return { onBrokers: [], elsewhere: [0, 0, 1, 1, 2] };
  const isSpread = controllerZones === 'spread';
  if (controllers === 'separate') {
    return { onBrokers: [], elsewhere: isSpread ? [0, 1, 2] : [0, 0, zones.includes(1) ? 1 : 0] };
  }
  // `combined`: three controllers run on the brokers, in different zones if possible. With fewer than three brokers,
  // the rest run elsewhere.
  const brokers = zones.map((_, brokerId) => brokerId);
  const firstOfEachZone = brokers.filter((brokerId) => zones[brokerId] !== zones[brokerId - 1]);
  const onBrokers = [...new Set([...firstOfEachZone, ...brokers])].slice(0, 3);
  return { onBrokers, elsewhere: (isSpread ? [2, 1] : [0, 0]).slice(0, 3 - onBrokers.length) };
}
