/** The one narrator of the lab and the puzzles. It knows single moves, and nothing about time or screens. */
import type { ExampleOptions } from '#simulation/protocols/kit/catalog-entry.ts';
import { transition } from '#simulation/simulator/apply.ts';
import type { Move } from '#simulation/simulator/move.ts';
import { nodeName } from '#simulation/simulator/node-name.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import { moveSentence, packetNoun } from '#simulation/simulator/sentence.ts';
import type { NodeState, RunConfig, World } from '#simulation/simulator/world.ts';
import { nodeFaultWords } from './node-fault-phrases.ts';
import type { NodeMove, ProtocolWords, Telling, Told } from './move-narration.ts';
import { protocolWords } from './protocol-narrations.ts';

type AnyConfig = RunConfig<AnyProtocol>;
type AnyWorld = World<AnyProtocol>;
type AnyMove = Move<AnyProtocol>;

/** Which protocol of the catalog runs, and how it is varied. */
export interface Variant {
  readonly protocol: string;
  readonly broken?: string | undefined;
  readonly options?: ExampleOptions | undefined;
}

export interface Narrator {
  /** The nodes as they are called within a sentence. */
  readonly names: readonly string[];
  /** The move itself, as in "The customer pays 20". */
  readonly sentence: (before: AnyWorld, move: AnyMove) => string;
  /** What the node that handles the move decides, and why. `null` if `sentence` says all. */
  readonly decision: (before: AnyWorld, move: AnyMove) => Told | null;
}

export function narratorOf(config: AnyConfig, variant: Variant): Narrator {
  const { labels } = config.protocol;
  const { size } = config;
  const names = Array.from({ length: size }, (_, node) => labels.nodeNoun?.(node, size) ?? nodeName(config, node));
  const node = (self: NodeId): string => names[self] ?? '';
  const named: AnyConfig = { ...config, protocol: { ...config.protocol, labels: { ...labels, node } } };
  const words = protocolWords[variant.protocol];
  return {
    names,
    sentence: (before, move) => opening(moveSentence(named, before, move)),
    decision: (before, move) => {
      if (move.kind === 'crash' || move.kind === 'restart' || move.kind === 'pause' || move.kind === 'resume') {
        const { verbs, meanings } = nodeFaultWords[move.kind];
        return { text: opening(`${node(move.node)} ${verbs[0]}${meanings[0]}`) };
      }
      const step = words && stepOf(named, variant, names, before, move);
      const telling =
        step && tell(words, step, move, config.requests[step.self]?.[before.requestsMade[step.self] ?? 0]);
      if (!telling) return null;
      const told = typeof telling === 'string' ? { text: telling } : telling;
      return { ...told, text: opening(told.text) };
    },
  };
}

/** Only an article gets a capital letter at the start of a sentence, because "etcd" keeps its small one. */
export const opening = (text: string): string => text.replace(/^the /, 'The ');

function tell(words: ProtocolWords, step: NodeMove, move: AnyMove, request: unknown): Telling | null | undefined {
  if ('packet' in move) return words.message(step, move.packet.message);
  if (move.kind === 'fire') return words.timer?.(step, move.timer);
  return move.kind === 'request' ? words.request?.(step, request) : null;
}

function stepOf(
  config: AnyConfig,
  { broken, options = {} }: Variant,
  names: readonly string[],
  before: AnyWorld,
  move: AnyMove,
): NodeMove | null {
  const { node: self, after, effects } = transition(config, before, move);
  if (self === null) return null;
  const from = 'packet' in move ? move.packet.from : self;
  return {
    self,
    name: names[self] ?? '',
    from,
    sender: names[from] ?? '',
    names,
    mail: 'packet' in move ? packetNoun(config, move.packet) : '',
    sentence: moveSentence(config, before, move),
    was: before.nodes[self] as NodeState<AnyProtocol>,
    is: after.nodes[self] as NodeState<AnyProtocol>,
    sent: effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message] : [])),
    response: effects.find((effect) => effect.kind === 'respond')?.response,
    after,
    broken,
    options,
  };
}
