import { countTheCharges } from '#study/drills/families/count-the-charges.ts';
import { requestResponse, serverNode } from '#simulation/protocols/request-response/protocol.ts';
import { testFamily } from '../family-properties.ts';
import { createIsolatedNode } from '../isolated-node.ts';

// Sends each attempt whose request isn't lost to the simulator's payment server, and counts the charges.
testFamily(countTheCharges, ({ attempts, forgetsKeys }) => {
  const provider = createIsolatedNode(requestResponse({ retries: 0 }), serverNode, 2);
  const keys = attempts.map(({ key }) => Number.parseInt(key, 16));
  for (const [operation, { hour, lost }] of attempts.entries()) {
    // The protocol never forgets a key, so the test expires any key that was charged more than 24 hours ago.
    const { charges } = provider.durable;
    const recentCharges = charges.filter((charge) => (attempts[charge.operation]?.hour ?? 0) + 24 >= hour);
    if (forgetsKeys) provider.durable = { charges, keys: recentCharges.map((charge) => keys[charge.operation] ?? 0) };
    if (lost !== 'request') {
      provider.receive({ kind: 'pay', operation, attempt: 1, amount: 40, key: keys[operation] ?? null }, 1);
    }
  }
  return [`${provider.durable.charges.length}`];
});
