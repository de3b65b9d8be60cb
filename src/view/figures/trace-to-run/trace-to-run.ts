/**
 * Converts a simulator trace to events that the timeline can draw. Everything in the diagram is derived from the run's
 * worlds, so a figure can't show anything that its protocol doesn't do.
 *
 * A *bar* (a `span` event) shows a role or client operation that lasts for a while. A *mark* (a `local` event) shows
 * something that happens on one node at one moment.
 */
import { isDeepEqual } from '#base/deep-equal.ts';
import { assert } from '#base/assert.ts';
import type { RunCell, Run, RunEvent } from '#content/figures/figure.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import type { TimedMove } from '#simulation/simulator/schedule.ts';
import { nodeName } from '#simulation/simulator/node-name.ts';
import type { NodeState, Packet, RunConfig, World } from '#simulation/simulator/world.ts';
import { toDrawnCells } from './drawn-cells.ts';

export interface TraceOptions {
  /** The number of diagram units per unit of simulated time. */
  readonly scale: number;
  /** Whether to draw each change of a node's local clock. */
  readonly showsClocks: boolean;
  /** Whether to draw a node's row of cells, such as its log, whenever it changes. */
  readonly showsRows?: boolean;
  /** The labels of timers to mark whenever they fire, even if nothing changes as a result. */
  readonly showsTimers: readonly string[];
  /**
   * Whether to hide a message, such as a heartbeat, along with the marks that it causes. `index` is the position of the
   * move that delivers, duplicates or drops it.
   */
  readonly hidesMessageAt?: (index: number) => boolean;
  /** What to leave out: the bars for roles or client operations, the marks for changes, or messages still in flight. */
  readonly hides?: readonly ('roles' | 'operations' | 'changes' | 'underWay')[];
}

/** A bar (a `span` event) that has started, at time `at`, but not yet ended. */
interface OpenBar {
  readonly node: NodeId;
  readonly label: string;
  readonly at: number;
  readonly isInCharge?: boolean;
}

/** The mutable state of a conversion. */
interface DrawingState<P extends AnyProtocol> {
  readonly config: RunConfig<P>;
  readonly options: TraceOptions;
  readonly events: RunEvent[];
  /** When each in-flight packet was sent, by packet key. */
  readonly sentAt: Map<string, number>;
  /** The bars that haven't ended yet. The key says what the bar shows, such as `role 2`. */
  readonly openBars: Map<string, OpenBar>;
  /** When each currently cut link was cut. The key is the link's two nodes, such as `0,2`. */
  readonly cutAt: Map<string, number>;
}

const isHidden = <P extends AnyProtocol>(
  { options }: DrawingState<P>,
  category: NonNullable<TraceOptions['hides']>[number],
): boolean => options.hides?.includes(category) === true;

const toRunNodeId = (node: NodeId): string => `n${node}`;

/** Converts the moves made from the world `start` to a run, with its events sorted by start time. */
export function traceToRun<P extends AnyProtocol>(
  config: RunConfig<P>,
  start: World<P>,
  timedMoves: readonly TimedMove<P>[],
  options: TraceOptions,
): Run {
  const drawing: DrawingState<P> = {
    config,
    options,
    events: [],
    sentAt: new Map(),
    openBars: new Map(),
    cutAt: new Map(),
  };
  let currentWorld = start;
  for (const packet of currentWorld.network) drawing.sentAt.set(packet.key, 0);
  for (const link of currentWorld.cuts) drawing.cutAt.set(link.join(), 0);
  currentWorld.nodes.forEach((node, nodeIndex) => updateRoleBar(drawing, 0, nodeIndex, null, node));
  let endTime = 0;
  for (const [index, { at, move, world }] of timedMoves.entries()) {
    endTime = Math.round(at * options.scale);
    const previousEventCount = drawing.events.length;
    drawMove(drawing, endTime, move, currentWorld, world);
    if ('packet' in move && options.hidesMessageAt?.(index)) {
      // Remove the events that this move added, except for the bars that it ended.
      drawing.events.push(...drawing.events.splice(previousEventCount).filter(({ kind }) => kind === 'span'));
    }
    currentWorld = world;
  }
  // Draw whatever is unfinished up to just after the last move: bars, cut links and in-flight messages.
  for (const key of [...drawing.openBars.keys()]) closeBar(drawing, key, endTime + 1);
  for (const [key, at] of drawing.cutAt) drawCut(drawing, key, at, endTime + 1);
  if (!isHidden(drawing, 'underWay')) {
    for (const packet of currentWorld.network) drawMessage(drawing, packet, endTime + 1, 'under way');
  }
  const nodes = currentWorld.nodes.map((_, nodeIndex) => ({
    id: toRunNodeId(nodeIndex),
    name: nodeName(config, nodeIndex),
  }));
  return { nodes, events: drawing.events.toSorted((a, b) => a.at - b.at) };
}

/**
 * Adds the events for one move. Messages, cuts and bars are only drawn when they end, so their start times are recorded
 * until then.
 */
function drawMove<P extends AnyProtocol>(
  drawing: DrawingState<P>,
  at: number,
  move: TimedMove<P>['move'],
  before: World<P>,
  after: World<P>,
): void {
  switch (move.kind) {
    case 'deliver':
      drawMessage(drawing, move.packet, at, 'arrives');
      drawing.sentAt.delete(move.packet.key);
      break;
    case 'duplicate':
      drawMessage(drawing, move.packet, at, 'arrives twice');
      break;
    case 'drop':
      drawMessage(drawing, move.packet, at, 'lost');
      drawing.sentAt.delete(move.packet.key);
      break;
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
      drawing.events.push({
        kind: move.kind,
        at,
        node: toRunNodeId(move.node),
        text: `${getNodeName(drawing, move.node)} ${statusVerbs[move.kind]}.`,
      });
      break;
    case 'cut':
      drawing.cutAt.set(move.between.join(), at);
      break;
    case 'heal':
      drawCut(drawing, move.between.join(), drawing.cutAt.get(move.between.join()) ?? 0, at);
      drawing.cutAt.delete(move.between.join());
      break;
    case 'tick':
      drawClock(drawing, at, move.node, after);
      break;
    case 'fire': {
      const timer = drawing.config.protocol.labels.timer(move.timer);
      if (drawing.options.showsTimers.includes(timer)) drawLocalEvent(drawing, at, move.node, timer);
      break;
    }
    case 'request':
      break;
  }
  after.nodes.forEach((node, nodeIndex) => {
    const previousNode = before.nodes[nodeIndex];
    if (previousNode !== node && previousNode !== undefined) {
      drawNodeChanges(drawing, at, nodeIndex, previousNode, node);
    }
  });
  // Any packet without a send time was sent by this move.
  for (const packet of after.network) if (!drawing.sentAt.has(packet.key)) drawing.sentAt.set(packet.key, at);
  drawClientOperations(drawing, at, before, after);
}

const statusVerbs = { crash: 'crashes', restart: 'starts again', pause: 'pauses', resume: 'goes on' } as const;

const getNodeName = <P extends AnyProtocol>({ config }: DrawingState<P>, node: NodeId): string =>
  nodeName(config, node);

/**
 * What happens to a message. `arrives twice` means that the network delivered a duplicate, and the original is still in
 * flight.
 */
type MessageFate = 'arrives' | 'arrives twice' | 'lost' | 'under way';

const sentenceEndings = { arrives: '', lost: ', and it is lost', 'under way': '. It is still under way' } as const;

function drawMessage<P extends AnyProtocol>(
  drawing: DrawingState<P>,
  packet: Packet<P>,
  arrivalTime: number,
  fate: MessageFate,
): void {
  const at = drawing.sentAt.get(packet.key) ?? arrivalTime;
  const label = drawing.config.protocol.labels.message(packet.message);
  const from = getNodeName(drawing, packet.from);
  const to = getNodeName(drawing, packet.to);
  drawing.events.push({
    kind: 'message',
    at,
    arrives: Math.max(arrivalTime, at + 1),
    from: toRunNodeId(packet.from),
    to: toRunNodeId(packet.to),
    label: fate === 'arrives twice' ? `copy of ${label}` : label,
    ...(fate === 'lost' && { isLost: true }),
    ...(fate === 'under way' && { isUnderWay: true }),
    text:
      fate === 'arrives twice'
        ? `The network delivers a copy of ${label} from ${from} to ${to}.`
        : `${from} sends ${label} to ${to}${sentenceEndings[fate]}.`,
  });
}

/**
 * If `showsRows` is set, draws a node's row of cells when the move changed it, unless it's empty or the node is down.
 */
function drawRowChange<P extends AnyProtocol>(
  { config, options, events }: DrawingState<P>,
  at: number,
  nodeIndex: NodeId,
  before: NodeState<P>,
  after: NodeState<P>,
): void {
  if (!options.showsRows || after.status === 'down') return;
  const getCells = ({ durable, volatile, clock }: NodeState<P>): readonly RunCell[] =>
    toDrawnCells(config.protocol.labels.summary(durable, volatile, nodeIndex, clock));
  const cells = getCells(after);
  if (cells.length === 0 || isDeepEqual(cells, getCells(before))) return;
  const label = cells.map(({ text, isCommitted }) => (isCommitted ? `${text} committed` : text)).join(', ');
  const text = `${nodeName(config, nodeIndex)} has ${label}.`;
  events.push({ kind: 'local', at, node: toRunNodeId(nodeIndex), label, cells: [...cells], text });
}

function drawLocalEvent<P extends AnyProtocol>(
  drawing: DrawingState<P>,
  at: number,
  node: NodeId,
  label: string,
): void {
  drawing.events.push({
    kind: 'local',
    at,
    node: toRunNodeId(node),
    label,
    text: `${getNodeName(drawing, node)}: ${label}.`,
  });
}

function drawClock<P extends AnyProtocol>(
  drawing: DrawingState<P>,
  at: number,
  node: NodeId,
  { nodes }: World<P>,
): void {
  if (!drawing.options.showsClocks) return;
  const reading = String(nodes[node]?.clock ?? 0);
  drawing.events.push({
    kind: 'clock',
    at,
    node: toRunNodeId(node),
    shows: reading,
    text: `The clock of ${getNodeName(drawing, node)} shows ${reading}.`,
  });
}

function drawCut<P extends AnyProtocol>(drawing: DrawingState<P>, key: string, at: number, until: number): void {
  const [nodeA, nodeB] = key.split(',').map(Number);
  assert(nodeA !== undefined && nodeB !== undefined, 'a cut has two ends');
  const text = `The link between ${getNodeName(drawing, nodeA)} and ${getNodeName(drawing, nodeB)} carries nothing.`;
  drawing.events.push({ kind: 'cut', at, until, between: [toRunNodeId(nodeA), toRunNodeId(nodeB)], text });
}

/**
 * Draws the changes that a move made to a node: a mark for anything the protocol reports as a change, the node's row of
 * cells, and a bar for its role.
 */
function drawNodeChanges<P extends AnyProtocol>(
  drawing: DrawingState<P>,
  at: number,
  nodeIndex: NodeId,
  before: NodeState<P>,
  after: NodeState<P>,
): void {
  const { change, role } = drawing.config.protocol.labels;
  if (change && !isHidden(drawing, 'changes') && before.status !== 'down' && after.status !== 'down') {
    const label = change(
      { durable: before.durable, volatile: before.volatile },
      { durable: after.durable, volatile: after.volatile },
    );
    // If a role bar with the same label starts here, a mark would look like a second change.
    const duplicatesRoleBar = !isHidden(drawing, 'roles') && label === role(after.durable, after.volatile, nodeIndex);
    if (label !== null && !duplicatesRoleBar) drawLocalEvent(drawing, at, nodeIndex, label);
  }
  drawRowChange(drawing, at, nodeIndex, before, after);
  updateRoleBar(drawing, at, nodeIndex, before, after);
}

/**
 * If the node's role has changed, ends its current bar and starts the next. `before` is `null` at the start of the run.
 */
function updateRoleBar<P extends AnyProtocol>(
  drawing: DrawingState<P>,
  at: number,
  nodeIndex: NodeId,
  before: NodeState<P> | null,
  after: NodeState<P>,
): void {
  const { role, summary } = drawing.config.protocol.labels;
  const getRole = (node: NodeState<P> | null) =>
    node === null || node.status === 'down' ? null : role(node.durable, node.volatile, nodeIndex);
  const label = getRole(after);
  if (label === getRole(before)) return;
  closeBar(drawing, `role ${nodeIndex}`, at);
  if (label === null || isHidden(drawing, 'roles')) return;
  const { isInCharge } = summary(after.durable, after.volatile, nodeIndex, after.clock);
  drawing.openBars.set(`role ${nodeIndex}`, {
    node: nodeIndex,
    label,
    at,
    ...(isInCharge !== undefined && { isInCharge }),
  });
}

/** Draws each client operation as a bar from its invocation to its return, followed by a mark for the response. */
function drawClientOperations<P extends AnyProtocol>(
  drawing: DrawingState<P>,
  at: number,
  before: World<P>,
  after: World<P>,
): void {
  if (isHidden(drawing, 'operations')) return;
  const { request, response } = drawing.config.protocol.labels;
  for (const event of after.history.slice(before.history.length)) {
    const key = `operation ${event.operation}`;
    if (event.kind === 'invoked') {
      drawing.openBars.set(key, { node: event.node, label: request(event.request), at });
    } else {
      closeBar(drawing, key, at);
      drawLocalEvent(drawing, at, event.node, response(event.response));
    }
  }
}

function closeBar<P extends AnyProtocol>(drawing: DrawingState<P>, key: string, until: number): void {
  const bar = drawing.openBars.get(key);
  if (bar === undefined) return;
  drawing.openBars.delete(key);
  const { node, label, at, isInCharge } = bar;
  drawing.events.push({
    kind: 'span',
    at,
    until: Math.max(until, at + 1),
    node: toRunNodeId(node),
    label,
    ...(isInCharge !== undefined && { isInCharge }),
    text: `${getNodeName(drawing, node)}: ${label}.`,
  });
}
