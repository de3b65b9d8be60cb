/**
 * A rumour that spreads by push gossip: in each round, every node that knows it tells one randomly chosen node. A
 * protocol has no randomness of its own, so the node sets a timer for every target and tells the one whose timer fires
 * first. The model leaves out pulling, and anti-entropy over many updates.
 */
import { otherNodes } from '#simulation/protocols/kit/families/node-lists.ts';
import { clearTimer, send, setTimer } from '#simulation/simulator/effects.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { NodeId, Protocol } from '#simulation/simulator/protocol.ts';

export interface GossipOptions {
  readonly broken?: GossipBrokenRule | undefined;
}
export type GossipBrokenRule = 'losesInterest';

type GossipMessage = { readonly kind: 'rumour' } | { readonly kind: 'known' };
type GossipTimer = 'round' | `tell ${NodeId}`;
export interface GossipDurable {
  readonly knows: boolean;
}
export interface GossipVolatile {
  /** In how many rounds the node has told somebody. Counting stops at 9, so that there are finitely many states. */
  readonly rounds: number;
  /** Whether the node still spreads the rumour. */
  readonly tells: boolean;
}
export type Gossip = Protocol<GossipDurable, GossipVolatile, GossipMessage, GossipTimer, string, string>;

const PERIOD = 10;

/**
 * Node 0 knows the rumour at the start. Nodes spread it forever, as in anti-entropy. With `losesInterest`, a node stops
 * when it meets one that already knows the rumour, as in rumour mongering (Demers et al. 1987, §1.3–1.4).
 */
export function gossip({ broken }: GossipOptions = {}): Gossip {
  const setTargetTimers = (self: NodeId, size: number) =>
    otherNodes(self, size).map((node) => setTimer(`tell ${node}`, 0, PERIOD / 2));

  return {
    name: 'Gossip',
    newDisk: (self) => ({ knows: self === 0 }),
    boot: ({ knows }, { self, size }) => ({
      volatile: { rounds: 0, tells: knows },
      effects: knows ? setTargetTimers(self, size) : [],
    }),
    step: (durable, volatile, event, { self, size }) => {
      if (event.kind === 'request') return { durable, volatile, effects: [] };
      if (event.kind === 'timer') {
        if (!volatile.tells) return { durable, volatile, effects: [] };
        if (event.timer === 'round') return { durable, volatile, effects: setTargetTimers(self, size) };
        // A node tells one target per round, so clear the timers for the others.
        const cleared = otherNodes(self, size).map((node) => clearTimer(`tell ${node}`));
        const to = Number(event.timer.slice('tell '.length));
        return {
          durable,
          volatile: { ...volatile, rounds: Math.min(9, volatile.rounds + 1) },
          effects: [...cleared, send(to, { kind: 'rumour' }), setTimer('round', PERIOD)],
        };
      }
      if (event.message.kind === 'known') return { durable, volatile: { ...volatile, tells: false }, effects: [] };
      if (!durable.knows) {
        return {
          durable: { knows: true },
          volatile: { ...volatile, tells: true },
          effects: [setTimer('round', PERIOD / 2, PERIOD)],
        };
      }
      return {
        durable,
        volatile,
        effects: broken === 'losesInterest' ? [send(event.from, { kind: 'known' })] : [],
      };
    },
    labels: {
      message: ({ kind }) => (kind === 'rumour' ? 'the rumour' : 'I know it'),
      describeMessage: ({ kind }) =>
        kind === 'rumour'
          ? { brief: 'the rumour', noun: 'rumour' }
          : { brief: 'I know it', noun: 'answer “I know it”' },
      timer: (timer) =>
        timer === 'round' ? 'round timer' : `timer to tell ${nodeLetter(Number(timer.slice('tell '.length)))}`,
      // A node that has stopped spreading the rumour does nothing when the timer fires, so do not say that it tells.
      timerSentence: (timer, node) =>
        timer === 'round'
          ? `${node}’s next round begins`
          : `It is time for ${node} to tell ${nodeLetter(Number(timer.slice('tell '.length)))}`,
      request: (request) => request,
      requestSentence: (request) => request,
      response: (response) => response,
      role: ({ knows }, { tells }) => {
        if (!knows) return null;
        return tells ? 'knows' : 'knows, and rests';
      },
      summary: ({ knows }, volatile) => ({
        facts: [
          { name: 'the rumour', column: 'state', value: knows ? 'heard' : 'not heard', isOnDisk: true },
          ...(knows && volatile
            ? [
                { name: 'spreads it', column: 'detail' as const, value: volatile.tells ? 'yes' : 'no longer' },
                { name: 'rounds of telling', value: `${volatile.rounds}` },
              ]
            : []),
        ],
      }),
      node: nodeLetter,
    },
  };
}
