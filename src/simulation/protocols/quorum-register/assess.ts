/** What a choice of N, R and W survives, and for an unsafe choice, the run in which a read returns an old value. */
import { assert } from '#base/assert.ts';
import type { ConfigAssessment, AssessmentInput } from '#simulation/protocols/kit/catalog-entry.ts';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';
import type { Packet, RunConfig } from '#simulation/simulator/world.ts';
import type { QuorumRegister } from './messages.ts';
import type { QuorumRegisterOptions } from './protocol.ts';

export function assessQuorums({ size: n, options }: AssessmentInput): ConfigAssessment<QuorumRegister> {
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
  const readsTheLast = ({ to, message }: Sent): boolean => message.kind !== 'read' || to >= n - r;
  const readsTheFirst = ({ to, message }: Sent): boolean => message.kind !== 'read' || to < r;
  const writesTo =
    (isChosen: (node: NodeId) => boolean) =>
    ({ to, message }: Sent): boolean =>
      message.kind !== 'write' || isChosen(to);
  if (r + w <= n) {
    return unsafe(`R + W = ${r + w} is not more than N = ${n}, so a read can miss a finished write.`, [
      ['writer', writesTo((node) => node < w)],
      ['reader', readsTheLast],
    ]);
  }
  if (standIns > 0) {
    return unsafe('Fallback nodes count towards W, but reads do not ask them, so a read can miss a finished write.', [
      ['writer', writesTo((node) => node >= n), 'retries'],
      ['reader', readsTheFirst],
    ]);
  }
  // A read that asks every replica sees whatever an earlier read has seen, so it needs no write-back.
  if (!writesBack && r < n) {
    return unsafe('Reads do not write back, so during a write, a later read can return an older value.', [
      ['writer', (sent) => sent.message.kind !== 'written' && writesTo((node) => node === 0)(sent)],
      ['reader', readsTheFirst],
      ['reader', readsTheLast],
    ]);
  }
  const spareForReads = n - (writesBack ? Math.max(r, w) : r);
  const spareForWrites = n - (options['asksVersion'] === true ? Math.max(r, w) : w);
  return {
    kind: 'sound',
    text: `R + W is more than N, so every read sees the latest finished write. Reads work with ${spareForReads || 'none'} of the ${n} replicas down, and writes with ${spareForWrites || 'none'}.`,
  };
}

type Sent = Packet<QuorumRegister>;

/** A client makes its next request, and only the chosen messages arrive. With `retries`, it tries until it has its answer. */
type Operation = readonly [client: 'writer' | 'reader', arrives: (sent: Sent) => boolean, retries?: 'retries'];

const unsafe = (text: string, operations: readonly Operation[]): ConfigAssessment<QuorumRegister> => ({
  kind: 'unsafe',
  text,
  breakingRun: (config) => runOf(config, operations),
});

/** No operation of seven replicas takes this many moves. */
const MOST_MOVES = 200;

function runOf(config: RunConfig<QuorumRegister>, operations: readonly Operation[]): readonly Move<QuorumRegister>[] {
  const made: Move<QuorumRegister>[] = [];
  let world = initialWorld(config);
  const make = (move: Move<QuorumRegister>): void => {
    assert(made.push(move) < MOST_MOVES, 'the operations come to an end');
    world = applyMove(config, world, move);
  };
  for (const [operation, [client, arrives, retries]] of operations.entries()) {
    const node = config.size - (client === 'writer' ? 2 : 1);
    make({ kind: 'request', node });
    while (world.waiting[node] !== null) {
      const phase = world.nodes[node]?.volatile?.open?.phase;
      const kinds = phase === 'ask' ? ['value', 'read'] : ['written', 'write'];
      const own = world.network.filter(
        (sent) => 'operation' in sent.message && sent.message.operation === operation && arrives(sent),
      );
      // Answers go first, so that no more replicas are asked than the operation needs.
      const [packet] = kinds.flatMap((kind) => own.filter(({ message }) => message.kind === kind));
      if (packet) make({ kind: 'deliver', packet });
      else if (retries) make({ kind: 'fire', node, timer: 'retry' });
      else break;
    }
  }
  return made;
}
