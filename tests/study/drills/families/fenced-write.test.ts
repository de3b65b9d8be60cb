import { fencedWrite } from '#study/drills/families/fenced-write.ts';
import { leaseLock, storeNode } from '#simulation/protocols/lease-lock/protocol.ts';
import { testFamily } from '../family-properties.ts';
import { createIsolatedNode } from '../isolated-node.ts';

testFamily(fencedWrite, (steps) => {
  const storage = createIsolatedNode(leaseLock({ duration: 30 }), storeNode, 3);
  const acceptedValues: string[] = [];
  // The protocol has no reads, but for fencing purposes a read that records its token is equivalent to a write.
  for (const { name, token } of steps.filter((step) => step.name !== 'Lock granted')) {
    const [reply] = storage.receive({ kind: 'Write', token, value: name }, 2);
    if (reply?.kind === 'Written' && name.startsWith('Write')) acceptedValues.push(name.slice(-1));
  }
  if (acceptedValues.length === 1) return [`Only ${acceptedValues.join()}`];
  return [acceptedValues.length === 2 ? 'Both x and y' : 'Neither x nor y'];
});
