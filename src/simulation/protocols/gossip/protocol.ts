/**
 * A rumour that spreads by push gossip: in each round, every node that knows the rumour sends it to one random peer.
 * Protocols can't generate random numbers, so the node sets a timer for every peer and picks the peer whose timer fires
 * first. The model leaves out pull gossip, and anti-entropy over many updates.
 */
import { otherNodes } from '#simulation/protocols/kit/families/node-lists.ts';
import { clearTimer, send, setTimer } from '#simulation/simulator/effects.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { NodeId, Protocol } from '#simulation/simulator/protocol.ts';

export interface GossipOptions {
  readonly broken?: GossipBrokenRule | undefined;
}
export type GossipBrokenRule = 'losesInterest';

/** `known` is the reply from a node that had already heard the rumour. It's only sent with `losesInterest`. */
type GossipMessage = { readonly kind: 'rumour' } | { readonly kind: 'known' };
/** `round` starts the node's next round, and `tell 2` sends the rumour to node 2. */
type GossipTimer = 'round' | `tell ${NodeId}`;
export interface GossipDurable {
  /** Whether the node has heard the rumour. */
  readonly knows: boolean;
}
export interface GossipVolatile {
  /** The number of rounds in which the node has sent the rumour. It's capped at 9 to keep the state space finite. */
  readonly rounds: number;
  /** Whether the node is still spreading the rumour. Don't rename it, because the digest in a lab link covers keys. */
  readonly tells: boolean;
}
export type Gossip = Protocol<GossipDurable, GossipVolatile, GossipMessage, GossipTimer, string, string>;

const ROUND_INTERVAL_TICKS = 10;

/**
 * Node 0 knows the rumour at the start. Nodes spread it forever, as in anti-entropy. With `losesInterest`, a node stops
 * when it contacts a peer that already knows the rumour, as in rumour mongering (Demers et al. 1987, §1.3–1.4).
 */
export function gossip({ broken }: GossipOptions = {}): Gossip {
  /** Sets a timer for each peer. The first one to fire picks this round's target. */
  const setTargetTimers = (self: NodeId, size: number) =>
    otherNodes(self, size).map((node) => setTimer(`tell ${node}`, 0, ROUND_INTERVAL_TICKS / 2));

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
        // A node contacts one peer per round, so cancel the timers for the other peers.
        const clearTimerEffects = otherNodes(self, size).map((node) => clearTimer(`tell ${node}`));
        const to = Number(event.timer.slice('tell '.length));
        return {
          durable,
          volatile: { ...volatile, rounds: Math.min(9, volatile.rounds + 1) },
          effects: [...clearTimerEffects, send(to, { kind: 'rumour' }), setTimer('round', ROUND_INTERVAL_TICKS)],
        };
      }
      if (event.message.kind === 'known') return { durable, volatile: { ...volatile, tells: false }, effects: [] };
      if (!durable.knows) {
        return {
          durable: { knows: true },
          volatile: { ...volatile, tells: true },
          effects: [setTimer('round', ROUND_INTERVAL_TICKS / 2, ROUND_INTERVAL_TICKS)],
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
      // A node that has stopped spreading the rumour ignores this timer, so the sentence can't claim that it sends.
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
