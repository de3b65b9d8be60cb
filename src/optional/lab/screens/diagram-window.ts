/**
 * Builds the message diagram for a window of recent moves in a paused run, and maps the diagram's events back to
 * entries of the run's history.
 */
import type { Run, RunEvent } from '#content/figures/figure.ts';
import { traceToRun } from '#view/figures/trace-to-run/trace-to-run.ts';
import { classifyMessage, getMessageLabel } from '#optional/lab/rules/guides/guide.ts';
import type { RunHistoryEntry } from '#optional/lab/rules/lab-run.ts';
import type { LabConfig } from '#optional/lab/rules/lab-config.ts';
import type { LabMoment } from '#optional/lab/rules/moment.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { TimedMove } from '#simulation/simulator/schedule.ts';
import { nodeName } from '#simulation/simulator/node-name.ts';
import type { RunConfig, World } from '#simulation/simulator/world.ts';

type AnyTimedMove = TimedMove<AnyProtocol>;

/** The window holds at most this many moves that are worth drawing. */
const MAX_DRAWN_MOVES = 16;
/** How many moves to search back through for moves that are worth drawing. */
const MAX_SEARCHED_MOVES = 400;
/** The gap between two drawn moves, in the diagram's time units. */
const MOVE_SPACING = 4;

export interface DiagramWindow {
  /** The window's moves, in the format that `RunDiagram` draws. */
  readonly run: Run;
  /** The index of the event that shows the window's last move, or `null` if there's no such event. */
  readonly lastMoveEventIndex: number | null;
  /** Converts the index of a diagram event to the index of its move in the run's history. */
  readonly toHistoryIndex: (eventIndex: number) => number;
}

/**
 * Builds a diagram of the moves that led up to the moment. Routine and lost messages are left out, unless they were
 * narrated or are the last move. The remaining moves are evenly spaced, so the diagram shows their order but not their
 * times.
 */
export function buildDiagramWindow({ setUp, run: labRun, cursor }: LabMoment): DiagramWindow {
  const config = withBoardLabels(setUp);
  const history = labRun.history();
  const getWorldBefore = (index: number) => labRun.getStateAt(index - 1).world;
  const isDrawn = (index: number): boolean => {
    const { move, event } = history[index] as RunHistoryEntry;
    return (
      index === cursor ||
      event !== null ||
      ('packet' in move &&
        move.kind !== 'drop' &&
        classifyMessage(setUp, getWorldBefore(index), move.packet) !== 'routine')
    );
  };
  // Walk back from the cursor until the window has enough drawn moves, or the history or the search limit runs out.
  let firstIndex = cursor + 1;
  for (
    let drawnCount = 0;
    firstIndex > 0 && drawnCount < MAX_DRAWN_MOVES && cursor - firstIndex < MAX_SEARCHED_MOVES;
  ) {
    if (isDrawn(--firstIndex)) drawnCount++;
  }
  const windowMoves = history.slice(firstIndex, cursor + 1);
  const drawnFlags = windowMoves.map((_, index) => isDrawn(firstIndex + index));
  let drawnSoFar = 0;
  // A move that isn't drawn goes halfway between the drawn moves on either side of it.
  const times = drawnFlags.map((isMoveDrawn) => (isMoveDrawn ? ++drawnSoFar : drawnSoFar + 0.5) * MOVE_SPACING);
  const startWorld = getWorldBefore(firstIndex);
  const spacedMoves = windowMoves.map((timedMove, index) => ({ ...timedMove, at: times[index] ?? 0 }));
  const run = traceToRun(config, startWorld, spacedMoves, {
    scale: 1,
    showsClocks: false,
    showsTimers: listFiredTimers(
      config,
      windowMoves.filter((_, index) => drawnFlags[index]),
    ),
    hides: ['underWay'],
    hidesMessageAt: (index) => !drawnFlags[index],
  });
  const events = [...buildInitialStatusEvents(config, startWorld), ...run.events];
  return {
    run: { ...run, events },
    lastMoveEventIndex: findLastMoveEventIndex(events, times.at(-1) ?? 0, config, windowMoves.at(-1)?.move),
    toHistoryIndex: (eventIndex) => {
      const endTime = getEventEndTime(events[eventIndex]);
      // Allow one time unit, because a message's arrow can end that much after its move.
      const index = times.findIndex((time) => time >= endTime - 1);
      return firstIndex + (index < 0 ? times.length - 1 : index);
    },
  };
}

/** Makes the diagram use the board's labels for messages, such as "vote?" instead of "RequestVote(term 2)". */
function withBoardLabels({ config, guide }: LabConfig): RunConfig<AnyProtocol> {
  const { change } = guide;
  const { labels } = config.protocol;
  const message: typeof labels.message = (protocolMessage) => getMessageLabel({ config, guide }, protocolMessage);
  return { ...config, protocol: { ...config.protocol, labels: { ...labels, message, ...(change && { change }) } } };
}

const listFiredTimers = (config: RunConfig<AnyProtocol>, moves: readonly AnyTimedMove[]): readonly string[] => [
  ...new Set(moves.flatMap(({ move }) => (move.kind === 'fire' ? [config.protocol.labels.timer(move.timer)] : []))),
];

/** Returns an event at time 0 for each node that's already down or paused when the window starts. */
const buildInitialStatusEvents = (config: RunConfig<AnyProtocol>, { nodes }: World<AnyProtocol>): readonly RunEvent[] =>
  nodes.flatMap(({ status }, node): RunEvent[] =>
    status === 'up'
      ? []
      : [
          {
            kind: status === 'down' ? 'crash' : 'pause',
            at: 0,
            node: `n${node}`,
            text: `${nodeName(config, node)} is ${status}.`,
          },
        ],
  );

function getEventEndTime(event: RunEvent | undefined): number {
  if (event === undefined) return 0;
  return event.kind === 'message' ? event.arrives : event.at;
}

/**
 * Finds the event that shows the last move, within one time unit of `endTime`. For a message, that's its arrow, rather
 * than the change that it caused or another message that arrived at the same time.
 */
function findLastMoveEventIndex(
  events: readonly RunEvent[],
  endTime: number,
  { protocol }: RunConfig<AnyProtocol>,
  move: AnyTimedMove['move'] | undefined,
): number | null {
  const showsMove = (event: RunEvent): boolean => {
    if (event.kind !== 'message') return event.kind !== 'span' && !(move && 'packet' in move);
    if (event.isUnderWay || !move || !('packet' in move)) return false;
    const { from, to, message } = move.packet;
    return event.from === `n${from}` && event.to === `n${to}` && event.label.endsWith(protocol.labels.message(message));
  };
  const index = events.findLastIndex((event) => showsMove(event) && Math.abs(getEventEndTime(event) - endTime) <= 1);
  return index < 0 ? null : index;
}
