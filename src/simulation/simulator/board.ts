/**
 * What people see and touch on the board: each node with what it holds now, the messages on their
 * way, and for each move the thing on which it is made. Games written by hand use the same terms.
 */
import type { Move } from './move.ts';
import { nodeName } from './node-name.ts';
import type { NodeSummary } from './node-summary.ts';
import type { AnyProtocol, MessageKind, NodeId } from './protocol.ts';
import { moveSentence, describePacket } from './sentence.ts';
import { isLinkCut, type RunConfig, type World } from './world.ts';

export interface BoardNode {
  readonly name: string;
  /** What its clock shows. Absent if clocks make no difference. */
  readonly clock?: number;
  readonly status: 'up' | 'paused' | 'down';
  /**
   * Such as "leader, term 2", or for a client its last request and the answer. `null` if there is neither, for example
   * because the node is down.
   */
  readonly role: string | null;
  /** What is wrong with the node. Empty if it works and reaches every other node. */
  readonly troubles: readonly NodeProblem[];
  readonly summary: NodeSummary;
  /** How a client’s request lies in time, such as "began after “write x”". No machine knows this, but a goal may ask for it. */
  readonly timing?: string;
  /** Clients stand on the other side of the network than their servers. */
  readonly isClient?: boolean;
  /** Such as "Zone 1". Only the timeline shows it. */
  readonly zone?: string;
}

export interface NodeProblem {
  /** Such as "down" or "cut off from B". */
  readonly text: string;
  /** The same where there is little room. Absent if it can be left out there. */
  readonly brief?: string;
}

/** A message on its way. It sits on a wire from its sender to its receiver. */
export interface BoardMessage {
  readonly key: string;
  readonly from: NodeId;
  readonly to: NodeId;
  /** What it says, with the value that matters, such as "promise 3, accepted x". */
  readonly brief: string;
  /** What it is, as in "A’s request for a vote in term 1". */
  readonly noun: string;
  /** The default is `data`. */
  readonly kind?: MessageKind;
  /** It can no longer change anything, so it is drawn faintly. */
  readonly isIdle?: boolean;
  /** How many moves have been made since it was sent. Absent if that is not known. */
  readonly age?: number;
  /** It is only shown to explain how a round ended. */
  readonly hasArrived?: boolean;
}

export interface BoardState {
  readonly nodes: readonly BoardNode[];
  readonly messages: readonly BoardMessage[];
  /** The pairs of nodes that get a wire although no message ever waits between them. */
  readonly links?: readonly (readonly [NodeId, NodeId])[];
  /** The links that are cut. */
  readonly cuts?: readonly (readonly [NodeId, NodeId])[];
  /** Who has told whom so far, in a game where a message arrives in the move that sends it. */
  readonly trails?: readonly (readonly [from: NodeId, to: NodeId])[];
  /** Whether the game is about the logs of the nodes, which then stand in one table below them. */
  readonly comparesLogs?: boolean;
  /** What is true of the whole system, but no node knows, such as "x chosen by A and B". */
  readonly notes?: readonly string[];
  /** Absent if it makes no difference how far the nodes are from each other. */
  readonly distances?: NodeDistances;
}

/** How far each node is from every other one. */
export interface NodeDistances {
  /** What the numbers are, for screen readers. */
  readonly title: string;
  readonly unit: string;
  /** The names of the nodes above the columns, where a phone has room for about six letters. */
  readonly shortNames: readonly string[];
  /** A row for each node, with a number for each node. */
  readonly rows: readonly (readonly number[])[];
  /** What follows from the distances for the customers. It stands below them. */
  readonly waits?: readonly CustomerLatencies[];
}

/** How long the customer at each node waits for one kind of request. */
export interface CustomerLatencies {
  readonly name: string;
  readonly times: readonly number[];
  /** The node whose customer has the median time. */
  readonly median: number;
  /** Whether a choice that is still to be made can add to the times. */
  readonly isLowerBound: boolean;
}

/** The thing on the board on which a move is made, and the word on its button there. */
export type MoveHandle =
  | { readonly on: 'message'; readonly key: string; readonly verb: string; readonly kind: keyof typeof messageVerbs }
  /** In a game that is written by hand, the move of a node has no kind. */
  | { readonly on: 'node'; readonly node: NodeId; readonly verb: string; readonly kind?: Move<AnyProtocol>['kind'] }
  /** The move belongs to no single thing, such as waiting. */
  | { readonly on: 'board'; readonly verb: string };

/** A move that a rule forbids at the moment. The board shows it with that rule, because the refusal is often the lesson. */
export interface ForbiddenMove {
  readonly handle: MoveHandle;
  /** A whole sentence with its full stop. */
  readonly rule: string;
}

/** `showsClocks` says whether the clocks of the nodes matter. */
export function buildBoardState<P extends AnyProtocol>(
  config: RunConfig<P>,
  world: World<P>,
  showsClocks: boolean,
): BoardState {
  const { labels } = config.protocol;
  return {
    nodes: world.nodes.map(({ clock }, node) => ({
      ...boardNode(config, world, node),
      ...(showsClocks && { clock }),
      isClient: isClientNode(config, node),
    })),
    cuts: world.cuts,
    messages: world.network.map((packet) => ({
      key: packet.key,
      from: packet.from,
      to: packet.to,
      kind: labels.messageKind?.(packet.message) ?? 'data',
      brief: labels.messageOnBoard?.(packet.message) ?? labels.describeMessage(packet.message).brief,
      noun: describePacket(config, packet),
    })),
  };
}

/** Where all nodes are peers that take requests themselves, such as proposers, the protocol gives them no names. */
export const isClientNode = ({ protocol, requests }: RunConfig<AnyProtocol>, node: NodeId): boolean =>
  protocol.labels.node !== undefined && (requests[node]?.length ?? 0) > 0;

function boardNode<P extends AnyProtocol>(
  config: Pick<RunConfig<P>, 'protocol' | 'size'>,
  world: World<P>,
  node: NodeId,
): BoardNode {
  const { status, durable, volatile, clock } = world.nodes[node] as World<P>['nodes'][number];
  const { labels } = config.protocol;
  const others = world.nodes.flatMap((_, other) => (other === node ? [] : [other]));
  const unreachable = others.filter((other) => isLinkCut(world, node, other));
  return {
    name: nodeName(config, node),
    status,
    role: status === 'down' ? null : (labels.role(durable, volatile, node) ?? lastOperation(config, world, node)),
    troubles: [
      ...(status === 'up' ? [] : [statusToNodeProblem(status)]),
      ...(unreachable.length === 0
        ? []
        : [
            cutTrouble(
              config,
              others.filter((other) => !unreachable.includes(other)),
              unreachable,
              unreachable.filter((other) =>
                world.nodes.some((_, third) => third !== other && !isLinkCut(world, other, third)),
              ),
            ),
          ]),
    ],
    summary: labels.summary(durable, volatile, node, clock),
  };
}

export const statusToNodeProblem = (status: 'paused' | 'down'): NodeProblem => ({
  text: status,
  brief: status === 'down' ? 'crashed' : status,
});

/**
 * Names whichever there are fewer of: those that the node reaches, or those that it does not. `single` are those at
 * the other end of a cut link that still reach others. If there is just one, the cut is named beside no other node.
 */
function cutTrouble<P extends AnyProtocol>(
  config: Pick<RunConfig<P>, 'protocol' | 'size'>,
  reached: readonly NodeId[],
  unreachable: readonly NodeId[],
  single: readonly NodeId[],
): NodeProblem {
  const named = (nodes: readonly NodeId[]): string => nodes.map((node) => nodeName(config, node)).join(' and ');
  if (reached.length === 0) return { text: 'cut off', brief: 'cut off' };
  if (unreachable.length <= reached.length) {
    return {
      text: `cut off from ${named(unreachable)}`,
      ...(single.length === 1 && { brief: `cut from ${named(single)}` }),
    };
  }
  return { text: `cut off from all but ${named(reached)}` };
}

/** What the node’s client asked for last, and what it was told: "write x → written". `null` if it has not asked yet. */
function lastOperation<P extends AnyProtocol>(
  { protocol: { labels } }: Pick<RunConfig<P>, 'protocol'>,
  { history }: World<P>,
  node: NodeId,
): string | null {
  const last = history.findLast((event) => event.node === node);
  if (last === undefined) return null;
  const asked = history.findLast((event) => event.kind === 'invoked' && event.operation === last.operation);
  const request = asked?.kind === 'invoked' ? labels.request(asked.request) : '';
  const answer = last.kind === 'returned' ? (labels.result ?? labels.response)(last.response) : 'no answer yet';
  return `${request} → ${answer}`;
}

/** Where the move is made. A link has two ends, so cutting or healing it can be done at either of them. */
export function listMoveHandles<P extends AnyProtocol>(
  config: RunConfig<P>,
  world: World<P>,
  move: Move<P>,
): readonly MoveHandle[] {
  switch (move.kind) {
    case 'deliver':
    case 'drop':
    case 'duplicate':
      return [{ on: 'message', key: move.packet.key, verb: messageVerbs[move.kind], kind: move.kind }];
    case 'cut':
    case 'heal': {
      const [one, other] = move.between;
      const verb = (end: NodeId): string =>
        `${move.kind === 'cut' ? 'Cut' : 'Restore'} the link to ${nodeName(config, end)}`;
      return [
        { on: 'node', node: one, verb: verb(other), kind: move.kind },
        { on: 'node', node: other, verb: verb(one), kind: move.kind },
      ];
    }
    case 'fire':
    case 'request':
      return [{ on: 'node', node: move.node, verb: moveSentence(config, world, move), kind: move.kind }];
    default:
      return [{ on: 'node', node: move.node, verb: nodeVerbs[move.kind], kind: move.kind }];
  }
}

const messageVerbs = { deliver: 'Deliver', drop: 'Lose', duplicate: 'Deliver a copy' } as const;
const nodeVerbs = {
  tick: 'Clock +1',
  crash: 'Crash',
  restart: 'Restart',
  pause: 'Pause',
  resume: 'Continue',
} as const;
