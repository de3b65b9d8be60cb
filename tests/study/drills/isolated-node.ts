import type { NodeEvent, Protocol } from '#simulation/simulator/protocol.ts';

/** Creates a single node of a real protocol, without a simulator. The test passes it each event directly. */
export function createIsolatedNode<Durable, Volatile, Message, Timer extends string, Request, Response>(
  protocol: Protocol<Durable, Volatile, Message, Timer, Request, Response>,
  self: number,
  size: number,
) {
  const disk = protocol.newDisk(self, size);
  const node = {
    durable: disk,
    volatile: protocol.boot(disk, { self, size, clock: 0 }).volatile,
    /** Returns the messages that the node sends. */
    handle(event: NodeEvent<Message, Timer, Request>, clock = 0): Message[] {
      const { durable, volatile, effects } = protocol.step(node.durable, node.volatile, event, { self, size, clock });
      Object.assign(node, { durable, volatile });
      return effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message] : []));
    },
    receive: (message: Message, from: number, clock = 0): Message[] =>
      node.handle({ kind: 'message', from, message }, clock),
    request: (request: Request, clock = 0): Message[] => node.handle({ kind: 'request', operation: 0, request }, clock),
  };
  return node;
}
