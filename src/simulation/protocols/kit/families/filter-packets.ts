import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { Packet, World } from '#simulation/simulator/world.ts';

/** The world with only the packets that can still matter. If that is all of them, it is the same object as before. */
export function filterPackets<P extends AnyProtocol>(
  world: World<P>,
  canMatter: (packet: Packet<P>) => boolean,
): World<P> {
  const network = world.network.filter(canMatter);
  return network.length === world.network.length ? world : { ...world, network };
}
