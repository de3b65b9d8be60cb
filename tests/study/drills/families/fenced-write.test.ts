import { fencedWrite } from '#study/drills/families/fenced-write.ts';
import { leaseLock, storeNode } from '#simulation/protocols/lease-lock/protocol.ts';
import { testFamily } from '../family-properties.ts';
import { createIsolatedNode } from '../isolated-node.ts';

testFamily(fencedWrite, (steps) => {
  const storage = createIsolatedNode(leaseLock({ duration: 30 }), storeNode, 3);
  const accepted: string[] = [];
  // The model has no reads, but a read that records its token is a write as far as fencing goes.
  for (const { name, token } of steps.filter((one) => one.name !== 'Lock granted')) {
    const [reply] = storage.receive({ kind: 'Write', token, value: name }, 2);
    if (reply?.kind === 'Written' && name.startsWith('Write')) accepted.push(name.slice(-1));
  }
  if (accepted.length === 1) return [`Only ${accepted.join()}`];
  return [accepted.length === 2 ? 'Both x and y' : 'Neither x nor y'];
});
