import { orderByLamport } from '#drills/families/order-by-lamport.ts';
import { expect, test } from 'vitest';
import { assert } from '#base/assert.ts';
import { serverName } from '#drills/server-name.ts';
import { clocks, type Clocks } from '#protocols/clocks/protocol.ts';
import type { MessageOf } from '#simulator/protocol.ts';
import { testFamily } from '../family-laws.ts';
import { loneNode } from '../lone-node.ts';

testFamily(orderByLamport, ({ counts, events }, offered) => {
  const nodes = counts.map((count, server) => {
    const node = loneNode(clocks({ kind: 'lamport' }), server, counts.length);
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

test('a clock’s first value is labelled so that it can’t be mistaken for a sender', () => {
  expect(orderByLamport.ask({ counts: [4], events: [], asked: [] })).toMatchObject({
    grid: { rows: [{ note: 'starts at 4' }] },
  });
});
