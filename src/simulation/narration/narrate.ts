/** The one narrator of the lab and the puzzles. It knows single moves, and nothing about time or screens. */
import type { ExampleOptions } from '#simulation/protocols/kit/catalog-entry.ts';
import { computeTransition } from '#simulation/simulator/apply.ts';
import type { Move } from '#simulation/simulator/move.ts';
import { nodeName } from '#simulation/simulator/node-name.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import { moveSentence, describePacket } from '#simulation/simulator/sentence.ts';
import type { NodeState, RunConfig, World } from '#simulation/simulator/world.ts';
import { nodeFaultPhrases } from './node-fault-phrases.ts';
import type { NodeMove, ProtocolNarration, MoveNarration, NarrationSentence } from './move-narration.ts';
import { protocolNarrations } from './protocol-narrations.ts';

type AnyConfig = RunConfig<AnyProtocol>;
type AnyWorld = World<AnyProtocol>;
type AnyMove = Move<AnyProtocol>;

/** Which protocol of the catalog runs, and how it is varied. */
export interface ProtocolVariant {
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
  readonly decision: (before: AnyWorld, move: AnyMove) => NarrationSentence | null;
}

export function createMoveNarrator(config: AnyConfig, variant: ProtocolVariant): Narrator {
  const { labels } = config.protocol;
  const { size } = config;
  const names = Array.from({ length: size }, (_, node) => labels.nodeNoun?.(node, size) ?? nodeName(config, node));
  const node = (self: NodeId): string => names[self] ?? '';
  const named: AnyConfig = { ...config, protocol: { ...config.protocol, labels: { ...labels, node } } };
  const words = protocolNarrations[variant.protocol];
  return {
    names,
    sentence: (before, move) => capitaliseLeadingThe(moveSentence(named, before, move)),
    decision: (before, move) => {
      if (move.kind === 'crash' || move.kind === 'restart' || move.kind === 'pause' || move.kind === 'resume') {
        const { verbs, meanings } = nodeFaultPhrases[move.kind];
        return { text: capitaliseLeadingThe(`${node(move.node)} ${verbs[0]}${meanings[0]}`) };
      }
      const step = words && stepOf(named, variant, names, before, move);
      const telling =
        step && tell(words, step, move, config.requests[step.self]?.[before.requestsMade[step.self] ?? 0]);
      if (!telling) return null;
      const told = typeof telling === 'string' ? { text: telling } : telling;
      return { ...told, text: capitaliseLeadingThe(told.text) };
    },
  };
}

/** Only an article gets a capital letter at the start of a sentence, because "etcd" keeps its small one. */
export const capitaliseLeadingThe = (text: string): string => text.replace(/^the /, 'The ');

function tell(
  words: ProtocolNarration,
  step: NodeMove,
  move: AnyMove,
  request: unknown,
): MoveNarration | null | undefined {
  if ('packet' in move) return words.message(step, move.packet.message);
  if (move.kind === 'fire') return words.timer?.(step, move.timer);
  return move.kind === 'request' ? words.request?.(step, request) : null;
}

function stepOf(
  config: AnyConfig,
  { broken, options = {} }: ProtocolVariant,
  names: readonly string[],
  before: AnyWorld,
  move: AnyMove,
): NodeMove | null {
  const { node: self, after, effects } = computeTransition(config, before, move);
  if (self === null) return null;
  const from = 'packet' in move ? move.packet.from : self;
  return {
    self,
    name: names[self] ?? '',
    from,
    sender: names[from] ?? '',
    names,
    messageNoun: 'packet' in move ? describePacket(config, move.packet) : '',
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
