/** Converts the events that a design model gives for each step of a run into a timeline. */
import { groupBy } from '#base/group-by.ts';
import type { Finding } from '#optional/design/rules/answers.ts';
import { mark, type MarkKind, type StepEvent } from '#optional/design/rules/step-events.ts';
import { isCutBetween } from '#view/figures/board-model/describe-messages.ts';
import { orderLanes, type TimelineData, type TimelineEvent } from '#view/figures/timeline/events.ts';
import type { BoardMessage, BoardNode, BoardState } from '#simulation/simulator/board.ts';
import { stripBackticks } from '#view/ui/text/text-with-code.tsx';

interface StepContext {
  /** The step's number, counting from 1, or 0 for the initial state. */
  readonly move: number;
  /** The boards from this step up to the last step that has been played. */
  readonly boards: readonly BoardState[];
  /** The timeline's events so far. */
  readonly earlierEvents: readonly TimelineEvent[];
}

/** The time between events. With a smaller gap, two events could share a row of the timeline. */
const EVENT_TIME_GAP = 3;

/** Builds the timeline of the first `stepCount` steps. A whole run ends with a note that names the `harm`. */
export function findingToTimeline(finding: Finding, stepCount: number, harm: string): TimelineData {
  const { start, steps } = finding;
  const { nodes } = start;
  const playedSteps = steps.slice(0, stepCount);
  const boards = [start, ...playedSteps.map(({ board }) => board)];
  // Each node that starts in charge gets a crown in step 0.
  const initialEvents = nodes.flatMap(({ summary, role }, node) =>
    summary.isInCharge ? mark('crown', node, role ?? '') : [],
  );
  const events: TimelineEvent[] = [];
  for (const [move, stepEvents] of [initialEvents, ...playedSteps.map((step) => step.events)].entries()) {
    for (const event of stepEvents) {
      const time = events.length * EVENT_TIME_GAP;
      events.push(
        ...toTimelineEvents(event, { move, boards: boards.slice(move), earlierEvents: events }).map(
          (timelineEvent) => ({
            ...timelineEvent,
            at: time,
          }),
        ),
      );
    }
  }
  if (stepCount === steps.length) {
    events.push({ kind: 'note', move: stepCount, label: harm.charAt(0).toLowerCase() + harm.slice(1), tone: 'bad' });
  }
  return {
    names: nodes.map(({ name }) => name),
    zones: nodes.map(({ zone }) => zone),
    lanes: orderRunLanes(finding),
    crowned: nodes.map((_, node) => isInCharge(boards.at(-1)?.nodes[node])),
    events,
    moves: playedSteps.map(({ sentence }) => stripBackticks(sentence)),
    highlightsLastMove: true,
  };
}

/**
 * Orders the lanes so that servers on the same side of every partition are adjacent, which lets a partition be drawn as
 * one wall. Within a side, servers in the same zone are adjacent too. Returns node indexes, from left to right.
 */
function orderRunLanes({ start: { nodes }, steps }: Finding): readonly number[] {
  const networkSteps = steps.filter(({ events }) => events.some(({ kind }) => kind === 'network'));
  // For each network change and each node, whether `node` is cut off from it. Equal patterns mean the same side.
  const getCutPattern = (node: number): readonly boolean[] =>
    networkSteps.flatMap(({ board }) =>
      nodes.map((_, otherNode) => otherNode !== node && isCutBetween(board, node, otherNode)),
    );
  const byZone = groupBy(orderLanes(nodes, {}), (node) => nodes[node]?.zone ?? node);
  // A node that's never cut off is keyed by its own index, so it joins no group.
  const bySide = groupBy([...byZone.values()].flat(), (node) =>
    getCutPattern(node).includes(true) ? getCutPattern(node).join() : node,
  );
  return [...bySide.values()].flat();
}

const isInCharge = (node: BoardNode | undefined): boolean =>
  node?.summary.isInCharge === true && node.status !== 'down';

/** Converts a model's event to timeline events. An event that happens on several nodes gives one per node. */
function toTimelineEvents(event: StepEvent, context: StepContext): readonly TimelineEvent[] {
  const { move, earlierEvents } = context;
  if (event.kind === 'network') return buildNetworkEvents(event, context);
  if ('message' in event) return [buildFlightEvent(event.kind, event.message, context)];
  const { label } = event;
  if (!('nodes' in event)) return [{ kind: 'note', move, label, ...(event.kind === 'alert' && { tone: 'bad' }) }];
  if (!('from' in event)) return event.nodes.map((node) => buildMarkEvent(event.kind, node, label, context));
  // A message that's sent and arrives (or is lost) within one step, which is drawn as a level arrow.
  const kind = event.kind === 'message' ? 'arrival' : 'loss';
  return event.nodes.map((node) => ({
    kind,
    move,
    label,
    node,
    from: event.from,
    sending: `${earlierEvents.length}`,
    route: 'level',
  }));
}

function buildMarkEvent(kind: MarkKind, node: number, label: string, { move, boards }: StepContext): TimelineEvent {
  const baseEvent = { move, node, label };
  switch (kind) {
    case 'crown': {
      // The crown's bar lasts until the node is no longer in charge. -1 means that it still is.
      const stepsInCharge = boards.findIndex(({ nodes }) => !isInCharge(nodes[node]));
      return {
        ...baseEvent,
        kind: 'fact',
        hasCrown: true,
        lasts: 'bar',
        untilMove: stepsInCharge < 0 ? Infinity : move + stepsInCharge,
      };
    }
    case 'fact':
    case 'harm':
      return { ...baseEvent, kind: 'fact', hasCrown: false, ...(kind === 'harm' && { tone: 'bad' }) };
    case 'stop':
      return { ...baseEvent, kind: 'crash' };
    case 'trouble':
      return { ...baseEvent, kind: 'erasure' };
    default:
      return { ...baseEvent, kind };
  }
}

/** Builds an event for a message that stays in flight between steps. */
function buildFlightEvent(
  kind: 'sending' | 'arrival' | 'loss',
  message: BoardMessage,
  { move, boards, earlierEvents }: StepContext,
): TimelineEvent {
  const { key, from, to, brief: label } = message;
  // A resent message has the same key, so the ID also counts how often it has already arrived or been lost.
  const id = `${key} ${earlierEvents.filter((event) => 'sending' in event && event.sending.startsWith(`${key} `)).length}`;
  if (kind !== 'sending') return { kind, move, label, node: to, from, sending: id };
  const isInFlight = boards.every(({ messages }) => messages.some((candidate) => candidate.key === key));
  return { kind, move, label, node: from, id, waiting: isInFlight ? [message] : [] };
}

/** Updates the cut links, which default to those on the step's board. Any label goes on the newly cut links. */
function buildNetworkEvents(
  { cuts, label }: StepEvent & { kind: 'network' },
  context: StepContext,
): readonly TimelineEvent[] {
  const linkEvents = buildLinkEvents(cuts ?? context.boards[0]?.cuts ?? [], context);
  if (label === undefined) return linkEvents;
  // If no link is newly cut, show the label as an alert. The other side may have no lane, like Kafka's controller.
  if (linkEvents.every(({ kind }) => kind !== 'cut')) {
    return [...linkEvents, ...toTimelineEvents({ kind: 'alert', label }, context)];
  }
  return linkEvents.map((event) => (event.kind === 'cut' ? { ...event, words: label } : event));
}

/** Returns the `heal` events and then the `cut` events that are needed for exactly these links to be cut. */
function buildLinkEvents(
  cuts: NonNullable<BoardState['cuts']>,
  { move, boards, earlierEvents }: StepContext,
): readonly TimelineEvent[] {
  const allNodes = boards[0]?.nodes.map((_, node) => node) ?? [];
  const changes = allNodes.flatMap((node) =>
    allNodes.slice(node + 1).flatMap((otherNode): TimelineEvent[] => {
      const lastLinkEvent = earlierEvents.findLast(
        (event) => 'other' in event && event.node === node && event.other === otherNode,
      );
      const isCut = cuts.some((ends) => ends.includes(node) && ends.includes(otherNode));
      if (isCut === (lastLinkEvent?.kind === 'cut')) return [];
      return [
        { move, node, other: otherNode, kind: isCut ? 'cut' : 'heal', label: isCut ? 'link cut' : 'link restored' },
      ];
    }),
  );
  return ['heal', 'cut'].flatMap((kind) => changes.filter((change) => change.kind === kind));
}
