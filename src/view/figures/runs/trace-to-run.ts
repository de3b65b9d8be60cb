/**
 * Turns a run of the simulator into events that the timeline can draw. Everything in the diagram is read from
 * the worlds of the run, so a figure cannot show anything that its protocol does not do.
 */
import { assert } from '#base/assert.ts';
import type { RunCell, Run, RunEvent } from '#content/figures/figure.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import type { TimedMove } from '#simulation/simulator/schedule.ts';
import { nodeName } from '#simulation/simulator/node-name.ts';
import type { NodeState, Packet, RunConfig, World } from '#simulation/simulator/world.ts';
import { toDrawnCells } from './drawn-cells.ts';

export interface TraceOptions {
  /** How many of the diagram's units of time correspond to one unit of simulated time. */
  readonly scale: number;
  /** Whether each change of a node's own clock is drawn. */
  readonly showsClocks: boolean;
  /** Whether the row of a node, such as its log, is drawn whenever it changes. */
  readonly showsRows?: boolean;
  /** Labels of the timers that are marked whenever they fire, even if that changes nothing. */
  readonly showsTimers: readonly string[];
  /** Messages to leave out with their marks, such as heartbeats, by the number of the happening in which they end. */
  readonly hidesMessageAt?: (index: number) => boolean;
  /** Parts to leave out: the bars of roles or of clients’ operations, the marks for changes, or messages under way. */
  readonly hides?: readonly ('roles' | 'operations' | 'changes' | 'underWay')[];
}

interface OpenBar {
  readonly node: NodeId;
  readonly label: string;
  readonly at: number;
  readonly isInCharge?: boolean;
}

interface Drawing<P extends AnyProtocol> {
  readonly config: RunConfig<P>;
  readonly options: TraceOptions;
  readonly events: RunEvent[];
  /** When each packet under way was sent. */
  readonly sentAt: Map<string, number>;
  /** Bars that have begun and not ended yet. The key says what the bar shows, for example `role 2`. */
  readonly open: Map<string, OpenBar>;
  readonly cutAt: Map<string, number>;
}

const isHidden = <P extends AnyProtocol>(
  { options }: Drawing<P>,
  what: NonNullable<TraceOptions['hides']>[number],
): boolean => options.hides?.includes(what) === true;

const nodeId = (node: NodeId): string => `n${node}`;

/** Draws the run that begins in the world `start`. */
export function traceToRun<P extends AnyProtocol>(
  config: RunConfig<P>,
  start: World<P>,
  happenings: readonly TimedMove<P>[],
  options: TraceOptions,
): Run {
  const drawing: Drawing<P> = { config, options, events: [], sentAt: new Map(), open: new Map(), cutAt: new Map() };
  let before = start;
  for (const packet of before.network) drawing.sentAt.set(packet.key, 0);
  for (const link of before.cuts) drawing.cutAt.set(link.join(), 0);
  before.nodes.forEach((node, self) => followRole(drawing, 0, self, null, node));
  let end = 0;
  for (const [index, { at, move, world }] of happenings.entries()) {
    end = Math.round(at * options.scale);
    const drawn = drawing.events.length;
    drawMove(drawing, end, move, before, world);
    if ('packet' in move && options.hidesMessageAt?.(index)) {
      drawing.events.push(...drawing.events.splice(drawn).filter(({ kind }) => kind === 'span'));
    }
    before = world;
  }
  for (const key of [...drawing.open.keys()]) closeBar(drawing, key, end + 1);
  for (const [key, at] of drawing.cutAt) drawCut(drawing, key, at, end + 1);
  if (!isHidden(drawing, 'underWay')) {
    for (const packet of before.network) drawMessage(drawing, packet, end + 1, 'under way');
  }
  const nodes = before.nodes.map((_, self) => ({ id: nodeId(self), name: nodeName(config, self) }));
  return { nodes, events: drawing.events.toSorted((one, other) => one.at - other.at) };
}

function drawMove<P extends AnyProtocol>(
  drawing: Drawing<P>,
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
        node: nodeId(move.node),
        text: `${nameOf(drawing, move.node)} ${statusWords[move.kind]}.`,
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
      if (drawing.options.showsTimers.includes(timer)) drawLocal(drawing, at, move.node, timer);
      break;
    }
    case 'request':
      break;
  }
  after.nodes.forEach((node, self) => {
    const was = before.nodes[self];
    if (was !== node && was !== undefined) followNode(drawing, at, self, was, node);
  });
  for (const packet of after.network) if (!drawing.sentAt.has(packet.key)) drawing.sentAt.set(packet.key, at);
  followHistory(drawing, at, before, after);
}

const statusWords = { crash: 'crashes', restart: 'starts again', pause: 'pauses', resume: 'goes on' } as const;

const nameOf = <P extends AnyProtocol>({ config }: Drawing<P>, node: NodeId): string => nodeName(config, node);

/**
 * What becomes of a message. `arrives twice` means that the network has delivered a copy, while the message itself is
 * still under way.
 */
type Fate = 'arrives' | 'arrives twice' | 'lost' | 'under way';

const endWords = { arrives: '', lost: ', and it is lost', 'under way': '. It is still under way' } as const;

function drawMessage<P extends AnyProtocol>(drawing: Drawing<P>, packet: Packet<P>, arrives: number, fate: Fate): void {
  const at = drawing.sentAt.get(packet.key) ?? arrives;
  const label = drawing.config.protocol.labels.message(packet.message);
  const from = nameOf(drawing, packet.from);
  const to = nameOf(drawing, packet.to);
  drawing.events.push({
    kind: 'message',
    at,
    arrives: Math.max(arrives, at + 1),
    from: nodeId(packet.from),
    to: nodeId(packet.to),
    label: fate === 'arrives twice' ? `copy of ${label}` : label,
    ...(fate === 'lost' && { isLost: true }),
    ...(fate === 'under way' && { isUnderWay: true }),
    text:
      fate === 'arrives twice'
        ? `The network delivers a copy of ${label} from ${from} to ${to}.`
        : `${from} sends ${label} to ${to}${endWords[fate]}.`,
  });
}

/** Draws the row of a node that is up, if the step has changed it. */
function followRow<P extends AnyProtocol>(
  { config, options, events }: Drawing<P>,
  at: number,
  self: NodeId,
  was: NodeState<P>,
  is: NodeState<P>,
): void {
  if (!options.showsRows || is.status === 'down') return;
  const cellsOf = ({ durable, volatile, clock }: NodeState<P>): readonly RunCell[] =>
    toDrawnCells(config.protocol.labels.summary(durable, volatile, self, clock));
  const cells = cellsOf(is);
  if (cells.length === 0 || JSON.stringify(cells) === JSON.stringify(cellsOf(was))) return;
  const label = cells.map(({ text, isCommitted }) => (isCommitted ? `${text} committed` : text)).join(', ');
  const text = `${nodeName(config, self)} has ${label}.`;
  events.push({ kind: 'local', at, node: nodeId(self), label, cells: [...cells], text });
}

function drawLocal<P extends AnyProtocol>(drawing: Drawing<P>, at: number, node: NodeId, label: string): void {
  drawing.events.push({ kind: 'local', at, node: nodeId(node), label, text: `${nameOf(drawing, node)}: ${label}.` });
}

function drawClock<P extends AnyProtocol>(drawing: Drawing<P>, at: number, node: NodeId, { nodes }: World<P>): void {
  if (!drawing.options.showsClocks) return;
  const shows = String(nodes[node]?.clock ?? 0);
  drawing.events.push({
    kind: 'clock',
    at,
    node: nodeId(node),
    shows,
    text: `The clock of ${nameOf(drawing, node)} shows ${shows}.`,
  });
}

function drawCut<P extends AnyProtocol>(drawing: Drawing<P>, key: string, at: number, until: number): void {
  const [one, other] = key.split(',').map(Number);
  assert(one !== undefined && other !== undefined, 'a cut has two ends');
  const text = `The link between ${nameOf(drawing, one)} and ${nameOf(drawing, other)} carries nothing.`;
  drawing.events.push({ kind: 'cut', at, until, between: [nodeId(one), nodeId(other)], text });
}

/**
 * Draws what a step has changed at a node: a mark for what the protocol calls a change, and a bar for the node's role.
 */
function followNode<P extends AnyProtocol>(
  drawing: Drawing<P>,
  at: number,
  self: NodeId,
  was: NodeState<P>,
  is: NodeState<P>,
): void {
  const { change, role } = drawing.config.protocol.labels;
  if (change && !isHidden(drawing, 'changes') && was.status !== 'down' && is.status !== 'down') {
    const label = change(
      { durable: was.durable, volatile: was.volatile },
      { durable: is.durable, volatile: is.volatile },
    );
    // If a bar with the same label begins here, a mark would look like a second change.
    const isOnBar = !isHidden(drawing, 'roles') && label === role(is.durable, is.volatile, self);
    if (label !== null && !isOnBar) drawLocal(drawing, at, self, label);
  }
  followRow(drawing, at, self, was, is);
  followRole(drawing, at, self, was, is);
}

function followRole<P extends AnyProtocol>(
  drawing: Drawing<P>,
  at: number,
  self: NodeId,
  was: NodeState<P> | null,
  is: NodeState<P>,
): void {
  const { role, summary } = drawing.config.protocol.labels;
  const roleOf = (node: NodeState<P> | null) =>
    node === null || node.status === 'down' ? null : role(node.durable, node.volatile, self);
  const label = roleOf(is);
  if (label === roleOf(was)) return;
  closeBar(drawing, `role ${self}`, at);
  if (label === null || isHidden(drawing, 'roles')) return;
  const { isInCharge } = summary(is.durable, is.volatile, self, is.clock);
  drawing.open.set(`role ${self}`, { node: self, label, at, ...(isInCharge !== undefined && { isInCharge }) });
}

/** Draws each client's operation as a bar that lasts from its call to its return. */
function followHistory<P extends AnyProtocol>(
  drawing: Drawing<P>,
  at: number,
  before: World<P>,
  after: World<P>,
): void {
  if (isHidden(drawing, 'operations')) return;
  const { request, response } = drawing.config.protocol.labels;
  for (const event of after.history.slice(before.history.length)) {
    const key = `operation ${event.operation}`;
    if (event.kind === 'invoked') {
      drawing.open.set(key, { node: event.node, label: request(event.request), at });
    } else {
      closeBar(drawing, key, at);
      drawLocal(drawing, at, event.node, response(event.response));
    }
  }
}

function closeBar<P extends AnyProtocol>(drawing: Drawing<P>, key: string, until: number): void {
  const bar = drawing.open.get(key);
  if (bar === undefined) return;
  drawing.open.delete(key);
  const { node, label, at, isInCharge } = bar;
  drawing.events.push({
    kind: 'span',
    at,
    until: Math.max(until, at + 1),
    node: nodeId(node),
    label,
    ...(isInCharge !== undefined && { isInCharge }),
    text: `${nameOf(drawing, node)}: ${label}.`,
  });
}
