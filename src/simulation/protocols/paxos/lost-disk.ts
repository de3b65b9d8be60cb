/** An acceptor whose disk fails and is replaced by an empty one (Chandra, Griesemer & Redstone 2007, §5.1). */
import { setTimer } from '#simulation/simulator/effects.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';
import type { Paxos } from './messages.ts';

/**
 * Wraps Paxos so that `node` loses its disk when a timer fires. With `sitsOut`, it then takes no part in this decision.
 */
export const withLostDisk = (paxos: Paxos, node: NodeId, sitsOut: boolean): Paxos => ({
  ...paxos,
  boot: (durable, context) => {
    const bootResult = paxos.boot(durable, context);
    return context.self === node
      ? { ...bootResult, effects: [...bootResult.effects, setTimer('disk', 100, 400)] }
      : bootResult;
  },
  step: (durable, volatile, event, context) => {
    if (event.kind === 'timer' && event.timer === 'disk') {
      // A value that was chosen stays chosen, so keep the node's `votes`, which only checks and diagrams use.
      const emptyDisk = {
        ...paxos.newDisk(node, context.size),
        votes: durable.votes,
        ...(sitsOut && { isSittingOut: true as const }),
      };
      return { durable: emptyDisk, ...paxos.boot(emptyDisk, context) };
    }
    return durable.isSittingOut ? { durable, volatile, effects: [] } : paxos.step(durable, volatile, event, context);
  },
});
