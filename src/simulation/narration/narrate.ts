/**
 * The narrator shared by the lab and the puzzles. It describes one move at a time, and is independent of timing and UI.
 */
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

/** Identifies a protocol in the catalog, along with its disabled rule (`broken`) and its option overrides. */
export interface ProtocolVariant {
  readonly protocol: string;
  readonly broken?: string | undefined;
  readonly options?: ExampleOptions | undefined;
}

export interface Narrator {
  /** The nodes' names in their mid-sentence form, such as "the shop". */
  readonly names: readonly string[];
  /** Describes the move itself, such as "The customer pays 20". */
  readonly describeMove: (before: AnyWorld, move: AnyMove) => string;
  /**
   * Explains what the node that handles the move decides and why, or what a crash, restart, pause or resume means for
   * the node. Returns `null` if there's nothing to add to `describeMove`.
   */
  readonly explainDecision: (before: AnyWorld, move: AnyMove) => NarrationSentence | null;
}

export function createMoveNarrator(config: AnyConfig, variant: ProtocolVariant): Narrator {
  const { labels } = config.protocol;
  const { size } = config;
  const names = Array.from({ length: size }, (_, node) => labels.nodeNoun?.(node, size) ?? nodeName(config, node));
  const getNodeName = (self: NodeId): string => names[self] ?? '';
  // The simulator's sentences name nodes with `labels.node`, so replace those names with the mid-sentence forms.
  const configWithNouns: AnyConfig = {
    ...config,
    protocol: { ...config.protocol, labels: { ...labels, node: getNodeName } },
  };
  const protocolNarration = protocolNarrations[variant.protocol];
  return {
    names,
    describeMove: (before, move) => capitaliseLeadingThe(moveSentence(configWithNouns, before, move)),
    explainDecision: (before, move) => {
      if (move.kind === 'crash' || move.kind === 'restart' || move.kind === 'pause' || move.kind === 'resume') {
        const { verbs, consequences } = nodeFaultPhrases[move.kind];
        return { text: capitaliseLeadingThe(`${getNodeName(move.node)} ${verbs[0]}${consequences[0]}`) };
      }
      const step = protocolNarration && buildNodeMove(configWithNouns, variant, names, before, move);
      const narration =
        step &&
        narrateDecision(
          protocolNarration,
          step,
          move,
          // The client's next request, which is only used if this is a `request` move.
          config.requests[step.self]?.[before.requestsMade[step.self] ?? 0],
        );
      if (!narration) return null;
      const sentence = typeof narration === 'string' ? { text: narration } : narration;
      return { ...sentence, text: capitaliseLeadingThe(sentence.text) };
    },
  };
}

/** Capitalises only a leading "the", because a name such as "etcd" stays lower case at the start of a sentence. */
export const capitaliseLeadingThe = (text: string): string => text.replace(/^the /, 'The ');

function narrateDecision(
  protocolNarration: ProtocolNarration,
  step: NodeMove,
  move: AnyMove,
  request: unknown,
): MoveNarration | null | undefined {
  if ('packet' in move) return protocolNarration.message(step, move.packet.message);
  if (move.kind === 'fire') return protocolNarration.timer?.(step, move.timer);
  return move.kind === 'request' ? protocolNarration.request?.(step, request) : null;
}

/** Applies the move and collects the details that a narration needs. Returns `null` if no node handles the move. */
function buildNodeMove(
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
    senderName: names[from] ?? '',
    names,
    messageNoun: 'packet' in move ? describePacket(config, move.packet) : '',
    sentence: moveSentence(config, before, move),
    stateBefore: before.nodes[self] as NodeState<AnyProtocol>,
    stateAfter: after.nodes[self] as NodeState<AnyProtocol>,
    sentMessages: effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message] : [])),
    clientResponse: effects.find((effect) => effect.kind === 'respond')?.response,
    worldAfter: after,
    broken,
    options,
  };
}
