/** Tells of crashes, pauses, cuts and lost messages, which are the same for all protocols. */
import { listed } from '#base/format-list.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import { nodeFaultWords } from '#simulation/narration/node-fault-phrases.ts';
import { opening, type Narrator } from '#simulation/narration/narrate.ts';
import { isCut, type Packet, type World } from '#simulation/simulator/world.ts';
import { sizeOf } from '../assessment.ts';
import { nodesCutOff, splitsAmong } from '../cut-links.ts';
import { kindOf } from '#simulation/lab/guides/guide.ts';
import type { LabSetUp } from '../lab-config.ts';
import { labFaultKinds, type LabFaultKind } from '../lab-settings.ts';
import type { LabEvent } from './lab-event.ts';

type AnyWorld = World<AnyProtocol>;
export type FaultMove = Move<AnyProtocol> & { readonly kind: LabFaultKind };

export const isFault = (move: Move<AnyProtocol>): move is FaultMove => labFaultKinds.some((kind) => kind === move.kind);

/** `moves` are of one kind and happen at one moment. The sentence about what they lead to is the protocol's own. */
export function faultEvent(
  setUp: LabSetUp,
  { names }: Narrator,
  moves: readonly FaultMove[],
  before: AnyWorld,
  after: AnyWorld,
): LabEvent {
  const { entry, settings, order } = setUp;
  const kind = moves[0]?.kind ?? 'crash';
  const nodes = moves.flatMap((move) => ('node' in move ? [names[move.node] ?? ''] : []));
  const outlook = settings.broken ? null : entry.cause?.(after, sizeOf(entry, settings));
  const words = (): string => {
    if (kind === 'cut' || kind === 'heal') return linkWords({ names, order }, moves, before, after);
    const { verbs, meanings } = nodeFaultWords[kind];
    const form = nodes.length === 1 ? 0 : 1;
    return `${listed(nodes)} ${verbs[form]}${outlook ? '' : meanings[form]}`;
  };
  return {
    kind: kind === 'crash' || kind === 'pause' || kind === 'cut' ? 'fault' : 'repair',
    text: `${opening(words())}.${outlook ? ` ${outlook}` : ''}`,
  };
}

function linkWords(
  { names, order }: Pick<LabSetUp, 'names' | 'order'>,
  moves: readonly FaultMove[],
  before: AnyWorld,
  after: AnyWorld,
): string {
  const list = (nodes: readonly NodeId[]): string => listed(nodes.map((node) => names[node] ?? ''));
  const isCutting = moves[0]?.kind === 'cut';
  const links = moves.flatMap((move) => ('between' in move ? [move.between] : []));
  const [fewer, more] = (isCutting ? [before, after] : [after, before]).map((world) => nodesCutOff(world, order));
  const alone = more?.filter((node) => !fewer?.includes(node)) ?? [];
  if (alone.length > 0 && links.every((link) => link.some((node) => alone.includes(node)))) {
    return `${list(alone)} ${alone.length === 1 ? 'is' : 'are'} ${isCutting ? 'cut off' : 'reconnected'}`;
  }
  if (links.length === 1) return `The link between ${list(links[0] ?? [])} ${isCutting ? 'is cut' : 'is restored'}`;
  const [split, ...further] = splitsAmong({ cuts: links }, order);
  if (split === undefined || further.length > 0) {
    return `${links.length} links ${isCutting ? 'are cut' : 'are restored'}`;
  }
  const [ones, others] = split.sides;
  return `${list(ones)} can ${isCutting ? 'no longer' : 'once again'} reach ${list(others)}`;
}

export function lossEvent(
  setUp: LabSetUp,
  narrator: Narrator,
  packet: Packet<AnyProtocol>,
  world: AnyWorld,
): LabEvent | null {
  if (kindOf(setUp, world, packet) === 'routine') return null;
  const { from, to } = packet;
  const lost = narrator.sentence(world, { kind: 'drop', packet });
  if (world.nodes[to]?.status === 'down') {
    return { kind: 'loss', text: `${lost}, because ${narrator.names[to]} is down.`, topic: `down ${to}` };
  }
  if (!isCut(world, from, to)) return { kind: 'loss', text: `${lost}, because the network drops it.` };
  return { kind: 'loss', text: `${lost}, because the link is cut.`, topic: `cut from ${from}` };
}
