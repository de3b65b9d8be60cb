/** Adjusts the timeline of a finished run to highlight its cause and outcome. */
import { formatList } from '#base/format-list.ts';
import { getNodeMarks, type BoardMarking } from '#view/figures/board-model/marks.ts';
import { isCutBetween } from '#view/figures/board-model/describe-messages.ts';
import type { BoardState } from '#simulation/simulator/board.ts';
import { selectDecidingFacts, getDrawnFactLabel, type TimelineOptions } from './deciding-facts.ts';
import { matchPhrase } from '#simulation/puzzles/phrases.ts';
import { createFactEvent, type TimelineEventOf, type TimelineData, type TimelineEvent } from './events.ts';

export interface TimelineEnding {
  /** The final board, with only the messages that explain the ending. */
  readonly state: BoardState;
  /** Phrases that select the facts to highlight, and whether those facts show a failure or what prevented one. */
  readonly marks: BoardMarking;
  /** Phrases that select the events to highlight. If any of them match, they're used instead of `marks`. */
  readonly highlights?: readonly string[] | undefined;
}

/** Returns the timeline with its in-flight messages relabelled for the ending, and its deciding events highlighted. */
export function applyEnding(
  timeline: TimelineData,
  { state, marks, highlights = [] }: TimelineEnding,
  options: TimelineOptions,
): TimelineData {
  const events = timeline.events.map((event) =>
    event.kind === 'sending' ? finaliseSending(event, timeline, state, options) : event,
  );
  const tone = marks.meaning === 'broken' ? 'bad' : 'good';
  // Each phrase selects the latest event that it matches, or -1 if there's none.
  const highlightedIndexes = highlights.map((phrase) =>
    events.findLastIndex((event) => matchesHighlightPhrase(event, timeline.names, phrase)),
  );
  if (highlightedIndexes.some((index) => index >= 0)) {
    return {
      ...timeline,
      events: events.map((event, index) =>
        highlightedIndexes.includes(index) ? toHighlightedPill(event, tone) : event,
      ),
    };
  }
  // Highlight each marked fact where it was last drawn, or insert it if it was never drawn.
  for (const [nodeIndex, node] of state.nodes.entries()) {
    for (const fact of selectDecidingFacts(node, options, { marks: getNodeMarks(nodeIndex, marks) })) {
      if (!fact.tags.some(({ isMarked }) => isMarked)) continue;
      const existingIndex = events.findLastIndex(
        (event) => event.kind === 'fact' && event.node === nodeIndex && event.label === getDrawnFactLabel(fact),
      );
      const index = existingIndex < 0 ? findFactInsertionIndex(events, nodeIndex) : existingIndex;
      const move = events[index]?.move ?? timeline.moves.length;
      events.splice(index, existingIndex < 0 ? 0 : 1, { ...createFactEvent(fact, node, nodeIndex, move), tone });
    }
  }
  return { ...timeline, events };
}

const HIGHLIGHTABLE_KINDS: ReadonlySet<TimelineEvent['kind']> = new Set(['fact', 'lapse', 'erasure', 'action']);

/** Whether a phrase such as "B: accepts {value}" matches the event's machine and label. */
export const matchesHighlightPhrase = (event: TimelineEvent, names: readonly string[], phrase: string): boolean =>
  HIGHLIGHTABLE_KINDS.has(event.kind) &&
  'node' in event &&
  matchPhrase(`${names[event.node]}: ${event.label}`, phrase) !== undefined;

const toHighlightedPill = (event: TimelineEvent, tone: 'good' | 'bad'): TimelineEvent =>
  'node' in event ? { hasCrown: false, ...event, kind: 'fact', tone } : event;

/**
 * Returns the index at which to insert a fact that was never drawn. The fact goes before the last message that its node
 * sent, because it explains that message. If the node sent nothing, it goes at the end, before any closing notes.
 */
function findFactInsertionIndex(events: readonly TimelineEvent[], node: number): number {
  const lastSendingIndex = events.findLastIndex((event) => event.kind === 'sending' && event.node === node);
  return lastSendingIndex < 0 ? events.findLastIndex(({ kind }) => kind !== 'note') + 1 : lastSendingIndex;
}

/** Whether the course lists this message under `missed`, which means that it matters because it never arrives. */
export const isMissedMessage = ({ label }: TimelineEvent, { missed = [] }: TimelineOptions): boolean =>
  missed.some((phrase) => matchPhrase(label, phrase));

/** Removes the in-flight messages that are irrelevant to the ending, and adds the status of the rest to the label. */
function finaliseSending(
  sending: TimelineEventOf<'sending'>,
  timeline: TimelineData,
  state: BoardState,
  options: TimelineOptions,
): TimelineEvent {
  // A message that was sent by the last move hasn't had a chance to arrive, so it doesn't count as missed.
  const isMissed = isMissedMessage(sending, options) && sending.move < timeline.moves.length;
  const waiting = sending.waiting.filter(
    ({ key }) => isMissed || state.messages.some((message) => message.key === key),
  );
  const receivers = formatList(waiting.map(({ to }) => timeline.names[to] ?? ''));
  const destination = timeline.lanes.length > 2 ? ` to ${receivers}` : '';
  const withLabel = (label: string): TimelineEvent => ({ ...sending, waiting, label });
  // This is also true if nothing is waiting, but then the label isn't drawn.
  if (waiting.every(({ from, to }) => isCutBetween(state, from, to))) {
    return withLabel(`“${sending.label}” can’t reach ${receivers}`);
  }
  if (sending.move === timeline.moves.length) return withLabel(`sends “${sending.label}”${destination}`);
  return withLabel(`“${sending.label}” still in flight${destination}`);
}
