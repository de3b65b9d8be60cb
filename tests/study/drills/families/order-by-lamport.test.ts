import { orderByLamport } from '#study/drills/families/order-by-lamport.ts';
import { expect, test } from 'vitest';
import { assert } from '#base/assert.ts';
import { drillLevels } from '#study/assessment/drill-metadata.ts';
import { generateSituation } from '#study/drills/build-drill.ts';
import { serverName } from '#study/drills/server-name.ts';
import { clocks, type Clocks } from '#simulation/protocols/clocks/protocol.ts';
import type { MessageOf } from '#simulation/simulator/protocol.ts';
import { testFamily } from '../family-properties.ts';
import { createIsolatedNode } from '../isolated-node.ts';

testFamily(orderByLamport, ({ counts, events }, offered) => {
  const nodes = counts.map((count, server) => {
    const node = createIsolatedNode(clocks({ kind: 'lamport' }), server, counts.length);
    node.volatile = { stamp: [count] };
    return node;
  });
  const network: MessageOf<Clocks>[] = [];
  const stamps = new Map<string, number | undefined>();
  for (const { server, verb, name } of events) {
    const node = nodes[server];
    assert(node !== undefined, 'every event has a server');
    if (verb === 'gets') for (const message of network.filter((sent) => sent.name === name)) node.receive(message, 0);
    else network.push(...node.request({ name, to: verb === 'sends' ? 0 : null }));
    stamps.set(`${serverName(server)} ${verb} ${name}`, node.volatile.stamp[0]);
  }
  expect(new Set(offered.map((text) => stamps.get(text))).size).toBe(offered.length);
  return offered.toSorted((one, other) => Number(stamps.get(one)) - Number(stamps.get(other)));
});

test.each(drillLevels)('the diagram shows each server’s clock and its events in local order, at level %i', (level) => {
  for (let seed = 0; seed < 100; seed++) {
    const chat = generateSituation(orderByLamport, level, seed);
    const { picture } = orderByLamport.ask(chat);
    assert(picture?.kind === 'sequence', 'the drill has a sequence diagram');
    const drawn = picture.events.flatMap((event) => [
      event.at ? `${event.at} ${event.label}` : `${event.from} sends ${event.label}`,
      ...picture.events
        .filter((other) => other.to && (other.arrivesAfter ? other.arrivesAfter === event.id : other === event))
        .map(({ to, label }) => `${to} gets ${label}`),
    ]);
    for (const [index, { id, note }] of picture.lanes.entries()) {
      const own = chat.events.filter(({ server }) => server === index);
      expect(note).toBe(`starts at ${chat.counts[index]}`);
      expect(drawn.filter((text) => text.startsWith(id))).toEqual(own.map(({ verb, name }) => `${id} ${verb} ${name}`));
    }
  }
});
