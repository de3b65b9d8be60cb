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

// Replays the events on the simulator's Lamport clocks, and sorts the options by their timestamps.
testFamily(orderByLamport, ({ counts, events }, optionTexts) => {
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
    if (verb === 'gets') {
      for (const message of network.filter((sentMessage) => sentMessage.name === name)) node.receive(message, 0);
    } else network.push(...node.request({ name, to: verb === 'sends' ? 0 : null }));
    stamps.set(`${serverName(server)} ${verb} ${name}`, node.volatile.stamp[0]);
  }
  // No two options may have the same timestamp, or their order would be ambiguous.
  expect(new Set(optionTexts.map((text) => stamps.get(text))).size).toBe(optionTexts.length);
  return optionTexts.toSorted((a, b) => Number(stamps.get(a)) - Number(stamps.get(b)));
});

test.each(drillLevels)('the diagram shows each server’s clock and its events in local order, at level %i', (level) => {
  for (let seed = 0; seed < 100; seed++) {
    const chat = generateSituation(orderByLamport, level, seed);
    const { picture } = orderByLamport.ask(chat);
    assert(picture?.kind === 'sequence', 'the drill has a sequence diagram');
    // List the events in the order they're drawn. A message arrives straight after it's sent, unless `arrivesAfter`
    // names another event.
    const drawnEvents = picture.events.flatMap((event) => [
      event.at ? `${event.at} ${event.label}` : `${event.from} sends ${event.label}`,
      ...picture.events
        .filter(
          (arrival) => arrival.to && (arrival.arrivesAfter ? arrival.arrivesAfter === event.id : arrival === event),
        )
        .map(({ to, label }) => `${to} gets ${label}`),
    ]);
    for (const [index, { id, note }] of picture.lanes.entries()) {
      const serverEvents = chat.events.filter(({ server }) => server === index);
      expect(note).toBe(`starts at ${chat.counts[index]}`);
      expect(drawnEvents.filter((text) => text.startsWith(id))).toEqual(
        serverEvents.map(({ verb, name }) => `${id} ${verb} ${name}`),
      );
    }
  }
});
