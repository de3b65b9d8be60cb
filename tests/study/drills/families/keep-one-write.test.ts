import { keepOneWrite } from '#study/drills/families/keep-one-write.ts';
import { lastWriterWins, type LastWriterWins } from '#simulation/protocols/last-writer-wins/protocol.ts';
import { register } from '#simulation/simulator/checkers/specs.ts';
import type { MessageOf } from '#simulation/simulator/protocol.ts';
import { testFamily } from '../family-properties.ts';
import { createIsolatedNode } from '../isolated-node.ts';

// Applies the writes as compare-and-swap operations for the `version` rule, and with the last-writer-wins protocol for
// the other rules. Returns the colour that's left.
testFamily(keepOneWrite, ({ rule, version, writes }) => {
  if (rule === 'version') {
    let row = { version, colour: '' };
    for (const { readVersion: from, colour } of writes) {
      const nextVersion = register.step(row.version, { kind: 'cas', from, to: from + 1, succeeded: true });
      if (nextVersion !== undefined) row = { version: Number(nextVersion), colour };
    }
    return [row.colour];
  }
  const protocol = lastWriterWins({ broken: rule === 'clock' ? 'ignoresSeenStamps' : undefined });
  const network: MessageOf<LastWriterWins>[] = [];
  for (const [server, { colour, second, skewSeconds, received }] of writes.entries()) {
    const node = createIsolatedNode(protocol, server, 4);
    for (const message of network) if (message.register.value === received) node.receive(message, 0);
    node.request({ kind: 'write', value: colour }, second + skewSeconds);
    network.push(...node.handle({ kind: 'timer', timer: 'sync' }));
  }
  // An extra node receives every message, so it ends up with the winning write.
  const observer = createIsolatedNode(protocol, 3, 4);
  for (const message of network) observer.receive(message, 0);
  return [observer.durable.register?.value ?? ''];
});
