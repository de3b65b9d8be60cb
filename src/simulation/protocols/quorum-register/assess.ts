/**
 * Assesses a choice of N, R and W. A safe choice gets a description of the failures it tolerates, and an unsafe one
 * gets a run in which a read returns a stale value.
 */
import { assert } from '#base/assert.ts';
import type { ConfigAssessment, AssessmentInput } from '#simulation/protocols/kit/catalog-entry.ts';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';
import type { Packet, RunConfig } from '#simulation/simulator/world.ts';
import type { QuorumRegister } from './messages.ts';
import type { QuorumRegisterOptions } from './protocol.ts';

export function assessQuorums({ size: n, options }: AssessmentInput): ConfigAssessment<QuorumRegister> {
  // `standIns` is the number of fallback nodes, which accept writes for replicas that don't respond.
  const { r, w, writesBack, standIns } = options as unknown as Required<QuorumRegisterOptions>;
  for (const [name, count, operation] of [
    ['R', r, 'read'],
    ['W', w, 'write'],
  ] as const) {
    if (count > n) {
      return {
        kind: 'impossible',
        text: `${name} = ${count} is more than N = ${n}, so no ${operation} could ever get enough answers.`,
      };
    }
    if (count < 1 || !Number.isInteger(count)) {
      return { kind: 'impossible', text: `${name} counts replicas, so it is a whole number from 1 to N.` };
    }
  }
  // These packet filters restrict a read to the last or first R replicas, and a write to the chosen nodes.
  const readsFromLastReplicas = ({ to, message }: QuorumPacket): boolean => message.kind !== 'read' || to >= n - r;
  const readsFromFirstReplicas = ({ to, message }: QuorumPacket): boolean => message.kind !== 'read' || to < r;
  const writesTo =
    (isChosen: (node: NodeId) => boolean) =>
    ({ to, message }: QuorumPacket): boolean =>
      message.kind !== 'write' || isChosen(to);
  if (r + w <= n) {
    return createUnsafeAssessment(`R + W = ${r + w} is not more than N = ${n}, so a read can miss a finished write.`, [
      ['writer', writesTo((node) => node < w)],
      ['reader', readsFromLastReplicas],
    ]);
  }
  if (standIns > 0) {
    return createUnsafeAssessment(
      'Fallback nodes count towards W, but reads do not ask them, so a read can miss a finished write.',
      [
        // The write only reaches the fallback nodes, which only receive it when the client retries.
        ['writer', writesTo((node) => node >= n), 'retries'],
        ['reader', readsFromFirstReplicas],
      ],
    );
  }
  // A read that queries every replica sees everything that an earlier read saw, so it doesn't need a write-back.
  if (!writesBack && r < n) {
    return createUnsafeAssessment(
      'Reads do not write back, so during a write, a later read can return an older value.',
      [
        // The write only reaches replica 0 and stays unfinished. The first read sees it, and the second misses it.
        ['writer', (packet) => packet.message.kind !== 'written' && writesTo((node) => node === 0)(packet)],
        ['reader', readsFromFirstReplicas],
        ['reader', readsFromLastReplicas],
      ],
    );
  }
  // An operation that has both phases needs enough replicas for the larger quorum.
  const toleratedReadFailures = n - (writesBack ? Math.max(r, w) : r);
  const toleratedWriteFailures = n - (options['asksVersion'] === true ? Math.max(r, w) : w);
  return {
    kind: 'sound',
    text: `R + W is more than N, so every read sees the latest finished write. Reads work with ${toleratedReadFailures || 'none'} of the ${n} replicas down, and writes with ${toleratedWriteFailures || 'none'}.`,
  };
}

type QuorumPacket = Packet<QuorumRegister>;

/**
 * A client makes its next request, and only the packets that pass `shouldDeliver` arrive. With `retries`, the client
 * retries until the operation completes.
 */
type ScriptedOperation = readonly [
  client: 'writer' | 'reader',
  shouldDeliver: (packet: QuorumPacket) => boolean,
  retries?: 'retries',
];

const createUnsafeAssessment = (
  text: string,
  operations: readonly ScriptedOperation[],
): ConfigAssessment<QuorumRegister> => ({
  kind: 'unsafe',
  text,
  buildCounterexample: (config) => buildRun(config, operations),
});

/** Guards against an infinite loop. Even with seven replicas, the scripted operations take fewer moves than this. */
const MAX_MOVES = 200;

/** Simulates the operations one after another, and returns the moves that they take. */
function buildRun(
  config: RunConfig<QuorumRegister>,
  operations: readonly ScriptedOperation[],
): readonly Move<QuorumRegister>[] {
  const moves: Move<QuorumRegister>[] = [];
  let world = initialWorld(config);
  const makeMove = (move: Move<QuorumRegister>): void => {
    assert(moves.push(move) < MAX_MOVES, 'the operations come to an end');
    world = applyMove(config, world, move);
  };
  // The simulator numbers operations from 0, so an operation's index in the script is also its ID.
  for (const [operationId, [client, shouldDeliver, retries]] of operations.entries()) {
    // The writer and the reader are the last two nodes.
    const node = config.size - (client === 'writer' ? 2 : 1);
    makeMove({ kind: 'request', node });
    while (world.waiting[node] !== null) {
      const phase = world.nodes[node]?.volatile?.open?.phase;
      const kindsByPriority = phase === 'ask' ? ['value', 'read'] : ['written', 'write'];
      const deliverablePackets = world.network.filter(
        (candidate) =>
          'operation' in candidate.message && candidate.message.operation === operationId && shouldDeliver(candidate),
      );
      // Deliver responses first, so that the request reaches no more replicas than the operation needs.
      const [packet] = kindsByPriority.flatMap((kind) =>
        deliverablePackets.filter(({ message }) => message.kind === kind),
      );
      if (packet) makeMove({ kind: 'deliver', packet });
      else if (retries) makeMove({ kind: 'fire', node, timer: 'retry' });
      else break;
    }
  }
  return moves;
}
