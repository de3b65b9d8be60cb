/** Tells of crashes, pauses, cuts and lost messages, which are the same for all protocols. */
import { formatList } from '#base/format-list.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import { nodeFaultPhrases } from '#simulation/narration/node-fault-phrases.ts';
import { capitaliseLeadingThe, type Narrator } from '#simulation/narration/narrate.ts';
import { isLinkCut, type Packet, type World } from '#simulation/simulator/world.ts';
import { resolveClusterSize } from '../assessment.ts';
import { findCutOffNodes, findNetworkSplits } from '../cut-links.ts';
import { classifyMessage } from '#simulation/lab/guides/guide.ts';
import type { LabConfig } from '../lab-config.ts';
import { labFaultKinds, type LabFaultKind } from '../lab-settings.ts';
import type { LabEvent } from './lab-event.ts';

type AnyWorld = World<AnyProtocol>;
export type FaultMove = Move<AnyProtocol> & { readonly kind: LabFaultKind };

export const isFaultMove = (move: Move<AnyProtocol>): move is FaultMove =>
  labFaultKinds.some((kind) => kind === move.kind);

/** `moves` are of one kind and happen at one moment. The sentence about what they lead to is the protocol's own. */
export function narrateFault(
  setUp: LabConfig,
  { names }: Narrator,
  moves: readonly FaultMove[],
  before: AnyWorld,
  after: AnyWorld,
): LabEvent {
  const { entry, settings, order } = setUp;
  const kind = moves[0]?.kind ?? 'crash';
  const nodes = moves.flatMap((move) => ('node' in move ? [names[move.node] ?? ''] : []));
  const outlook = settings.broken ? null : entry.cause?.(after, resolveClusterSize(entry, settings));
  const words = (): string => {
    if (kind === 'cut' || kind === 'heal') return linkWords({ names, order }, moves, before, after);
    const { verbs, meanings } = nodeFaultPhrases[kind];
    const form = nodes.length === 1 ? 0 : 1;
    return `${formatList(nodes)} ${verbs[form]}${outlook ? '' : meanings[form]}`;
  };
  return {
    kind: kind === 'crash' || kind === 'pause' || kind === 'cut' ? 'fault' : 'repair',
    text: `${capitaliseLeadingThe(words())}.${outlook ? ` ${outlook}` : ''}`,
  };
}

function linkWords(
  { names, order }: Pick<LabConfig, 'names' | 'order'>,
  moves: readonly FaultMove[],
  before: AnyWorld,
  after: AnyWorld,
): string {
  const list = (nodes: readonly NodeId[]): string => formatList(nodes.map((node) => names[node] ?? ''));
  const isCutting = moves[0]?.kind === 'cut';
  const links = moves.flatMap((move) => ('between' in move ? [move.between] : []));
  const [fewer, more] = (isCutting ? [before, after] : [after, before]).map((world) => findCutOffNodes(world, order));
  const alone = more?.filter((node) => !fewer?.includes(node)) ?? [];
  if (alone.length > 0 && links.every((link) => link.some((node) => alone.includes(node)))) {
    return `${list(alone)} ${alone.length === 1 ? 'is' : 'are'} ${isCutting ? 'cut off' : 'reconnected'}`;
  }
  if (links.length === 1) return `The link between ${list(links[0] ?? [])} ${isCutting ? 'is cut' : 'is restored'}`;
  const [split, ...further] = findNetworkSplits({ cuts: links }, order);
  if (split === undefined || further.length > 0) {
    return `${links.length} links ${isCutting ? 'are cut' : 'are restored'}`;
  }
  const [ones, others] = split.sides;
  return `${list(ones)} can ${isCutting ? 'no longer' : 'once again'} reach ${list(others)}`;
}

export function narrateMessageLoss(
  setUp: LabConfig,
  narrator: Narrator,
  packet: Packet<AnyProtocol>,
  world: AnyWorld,
): LabEvent | null {
  if (classifyMessage(setUp, world, packet) === 'routine') return null;
  const { from, to } = packet;
  const lost = narrator.sentence(world, { kind: 'drop', packet });
  if (world.nodes[to]?.status === 'down') {
    return { kind: 'loss', text: `${lost}, because ${narrator.names[to]} is down.`, topic: `down ${to}` };
  }
  if (!isLinkCut(world, from, to)) return { kind: 'loss', text: `${lost}, because the network drops it.` };
  return { kind: 'loss', text: `${lost}, because the link is cut.`, topic: `cut from ${from}` };
}
