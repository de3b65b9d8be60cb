/** An acceptor whose disk fails and is replaced by an empty one (Chandra, Griesemer & Redstone 2007, §5.1). */
import { setTimer } from '#simulation/simulator/effects.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';
import type { Paxos } from './messages.ts';

/** With `sitsOut`, the node takes no part in this decision once its disk is new. */
export const withLostDisk = (paxos: Paxos, node: NodeId, sitsOut: boolean): Paxos => ({
  ...paxos,
  boot: (durable, context) => {
    const booted = paxos.boot(durable, context);
    return context.self === node ? { ...booted, effects: [...booted.effects, setTimer('disk', 100, 400)] } : booted;
  },
  step: (durable, volatile, event, context) => {
    if (event.kind === 'timer' && event.timer === 'disk') {
      // A value that was chosen stays chosen, so the record of the node's votes survives for the checks.
      const empty = {
        ...paxos.newDisk(node, context.size),
        votes: durable.votes,
        ...(sitsOut && { isSittingOut: true as const }),
      };
      return { durable: empty, ...paxos.boot(empty, context) };
    }
    return durable.isSittingOut ? { durable, volatile, effects: [] } : paxos.step(durable, volatile, event, context);
  },
});
