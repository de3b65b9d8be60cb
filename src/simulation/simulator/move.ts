import type { AnyProtocol, NodeId, TimerOf } from './protocol.ts';
import type { Packet } from './world.ts';

/**
 * Every way in which a world can change. `duplicate` delivers a packet but leaves it in the network, so it can arrive
 * again. `fire` triggers a timer, `tick` advances one node's clock, and `request` makes a client send its next request.
 */
export type Move<P extends AnyProtocol> =
  | { readonly kind: 'deliver' | 'drop' | 'duplicate'; readonly packet: Packet<P> }
  | { readonly kind: 'fire'; readonly node: NodeId; readonly timer: TimerOf<P> }
  | { readonly kind: 'request' | 'tick' | 'crash' | 'restart' | 'pause' | 'resume'; readonly node: NodeId }
  | { readonly kind: 'cut' | 'heal'; readonly between: readonly [NodeId, NodeId] };
