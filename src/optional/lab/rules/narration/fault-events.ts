/** Narrates crashes, pauses, cut links and lost messages, which work the same way in every protocol. */
import { formatList } from '#base/format-list.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import { nodeFaultPhrases } from '#simulation/narration/node-fault-phrases.ts';
import { capitaliseLeadingThe, type Narrator } from '#simulation/narration/narrate.ts';
import { isLinkCut, type Packet, type World } from '#simulation/simulator/world.ts';
import { resolveClusterSize } from '../assessment.ts';
import { findCutOffNodes, findNetworkSplits } from '../cut-links.ts';
import { classifyMessage } from '#optional/lab/rules/guides/guide.ts';
import type { LabConfig } from '../lab-config.ts';
import { labFaultKinds, type LabFaultKind } from '../lab-settings.ts';
import type { LabEvent } from './lab-event.ts';

type AnyWorld = World<AnyProtocol>;
export type FaultMove = Move<AnyProtocol> & { readonly kind: LabFaultKind };

export const isFaultMove = (move: Move<AnyProtocol>): move is FaultMove =>
  labFaultKinds.some((kind) => kind === move.kind);

/**
 * Narrates fault moves as one event. They must all be of one kind and happen at the same time. If the protocol has a
 * sentence about the effect (`entry.explainStatus`), that replaces the generic consequence.
 */
export function narrateFault(
  labConfig: LabConfig,
  { names }: Narrator,
  moves: readonly FaultMove[],
  before: AnyWorld,
  after: AnyWorld,
): LabEvent {
  const { entry, settings, order } = labConfig;
  const kind = moves[0]?.kind ?? 'crash';
  const nodeNames = moves.flatMap((move) => ('node' in move ? [names[move.node] ?? ''] : []));
  const effectSentence = settings.broken ? null : entry.explainStatus?.(after, resolveClusterSize(entry, settings));
  const describeFault = (): string => {
    if (kind === 'cut' || kind === 'heal') return describeLinkFault({ names, order }, moves, before, after);
    const { verbs, consequences } = nodeFaultPhrases[kind];
    const pluralFormIndex = nodeNames.length === 1 ? 0 : 1;
    return `${formatList(nodeNames)} ${verbs[pluralFormIndex]}${effectSentence ? '' : consequences[pluralFormIndex]}`;
  };
  return {
    kind: kind === 'crash' || kind === 'pause' || kind === 'cut' ? 'fault' : 'repair',
    text: `${capitaliseLeadingThe(describeFault())}.${effectSentence ? ` ${effectSentence}` : ''}`,
  };
}

/**
 * Uses the first description that fits: whole nodes that are cut off or reconnected, a single link, a single split, or
 * the number of links.
 */
function describeLinkFault(
  { names, order }: Pick<LabConfig, 'names' | 'order'>,
  moves: readonly FaultMove[],
  before: AnyWorld,
  after: AnyWorld,
): string {
  const formatNames = (nodes: readonly NodeId[]): string => formatList(nodes.map((node) => names[node] ?? ''));
  const isCutting = moves[0]?.kind === 'cut';
  const links = moves.flatMap((move) => ('between' in move ? [move.between] : []));
  const [cutOffWhileLinksWork, cutOffWhileLinksCut] = (isCutting ? [before, after] : [after, before]).map((world) =>
    findCutOffNodes(world, order),
  );
  const affectedNodes = cutOffWhileLinksCut?.filter((node) => !cutOffWhileLinksWork?.includes(node)) ?? [];
  if (affectedNodes.length > 0 && links.every((link) => link.some((node) => affectedNodes.includes(node)))) {
    return `${formatNames(affectedNodes)} ${affectedNodes.length === 1 ? 'is' : 'are'} ${isCutting ? 'cut off' : 'reconnected'}`;
  }
  if (links.length === 1) {
    return `The link between ${formatNames(links[0] ?? [])} ${isCutting ? 'is cut' : 'is restored'}`;
  }
  const [split, ...otherSplits] = findNetworkSplits({ cuts: links }, order);
  if (split === undefined || otherSplits.length > 0) {
    return `${links.length} links ${isCutting ? 'are cut' : 'are restored'}`;
  }
  const [sideA, sideB] = split.sides;
  return `${formatNames(sideA)} can ${isCutting ? 'no longer' : 'once again'} reach ${formatNames(sideB)}`;
}

/** Says why a message was lost. Returns `null` for a routine message, such as a heartbeat. */
export function narrateMessageLoss(
  labConfig: LabConfig,
  narrator: Narrator,
  packet: Packet<AnyProtocol>,
  world: AnyWorld,
): LabEvent | null {
  if (classifyMessage(labConfig, world, packet) === 'routine') return null;
  const { from, to } = packet;
  const lossSentence = narrator.describeMove(world, { kind: 'drop', packet });
  if (world.nodes[to]?.status === 'down') {
    return { kind: 'loss', text: `${lossSentence}, because ${narrator.names[to]} is down.`, topic: `down ${to}` };
  }
  if (!isLinkCut(world, from, to)) return { kind: 'loss', text: `${lossSentence}, because the network drops it.` };
  return { kind: 'loss', text: `${lossSentence}, because the link is cut.`, topic: `cut from ${from}` };
}
