import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { Packet, World } from '#simulation/simulator/world.ts';

/** Returns the world with only the packets that pass `canMatter`, or the same object if they all do. */
export function filterPackets<P extends AnyProtocol>(
  world: World<P>,
  canMatter: (packet: Packet<P>) => boolean,
): World<P> {
  const network = world.network.filter(canMatter);
  return network.length === world.network.length ? world : { ...world, network };
}
