import { paxosValue } from '#study/drills/families/paxos-value.ts';
import type { PaxosVolatile } from '#simulation/protocols/paxos/messages.ts';
import { paxos } from '#simulation/protocols/paxos/protocol.ts';
import { testFamily } from '../family-properties.ts';

const { newDisk, step } = paxos();

// Gives the promises to a simulated Paxos proposer, and returns the value that it proposes, if any.
testFamily(paxosValue, ({ acceptors: size, ballot, wish, reports }) => {
  const disk = { ...newDisk(0, size), ballot, wants: { operation: 0, value: wish } };
  let volatile: PaxosVolatile = { phase: 'preparing', answers: [], proposal: null, chosen: null };
  for (const [from, accepted] of reports.entries()) {
    const message = { kind: 'Promise', ballot, accepted } as const;
    volatile = step(disk, volatile, { kind: 'message', from, message }, { self: 0, size, clock: 0 }).volatile;
  }
  return [volatile.phase === 'accepting' && volatile.proposal ? volatile.proposal.value : 'Nothing yet'];
});
