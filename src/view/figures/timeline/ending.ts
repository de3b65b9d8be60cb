/** Edits the story of a run that is over, so that its cause and its outcome stand out. */
import { formatList } from '#base/format-list.ts';
import { getNodeMarks, type BoardMarking } from '#view/figures/play/marks.ts';
import { isCutBetween } from '#view/figures/board/describe-messages.ts';
import type { BoardState } from '#simulation/simulator/board.ts';
import { selectDecidingFacts, getDrawnFactLabel, type TimelineOptions } from './deciding-facts.ts';
import { matchPhrase } from '#simulation/puzzles/phrases.ts';
import { createFactEvent, type StoryEventOf, type Story, type StoryEvent } from './story.ts';

export interface StoryEnding {
  /** The last board, with only those messages that explain the ending. */
  readonly state: BoardState;
  readonly marks: BoardMarking;
  /** Phrases for the events that stand out instead of the marked facts, if the run has any of them. */
  readonly highlights?: readonly string[] | undefined;
}

export function applyStoryEnding(
  story: Story,
  { state, marks, highlights = [] }: StoryEnding,
  telling: TimelineOptions,
): Story {
  const events = story.events.map((event) =>
    event.kind === 'sending' ? withoutLeftovers(event, story, state, telling) : event,
  );
  const tone = marks.meaning === 'broken' ? 'bad' : 'good';
  const places = highlights.map((phrase) =>
    events.findLastIndex((event) => matchesHighlightPhrase(event, story.names, phrase)),
  );
  if (places.some((place) => place >= 0)) {
    return { ...story, events: events.map((event, place) => (places.includes(place) ? asPill(event, tone) : event)) };
  }
  for (const [self, node] of state.nodes.entries()) {
    for (const fact of selectDecidingFacts(node, telling, { marks: getNodeMarks(self, marks) })) {
      if (!fact.tags.some(({ isMarked }) => isMarked)) continue;
      const drawn = events.findLastIndex(
        (event) => event.kind === 'fact' && event.node === self && event.label === getDrawnFactLabel(fact),
      );
      const place = drawn < 0 ? whereItMatters(events, self) : drawn;
      const move = events[place]?.move ?? story.moves.length;
      events.splice(place, drawn < 0 ? 0 : 1, { ...createFactEvent(fact, node, self, move), tone });
    }
  }
  return { ...story, events };
}

const PILL_KINDS: ReadonlySet<StoryEvent['kind']> = new Set(['fact', 'lapse', 'erasure', 'action']);

export const matchesHighlightPhrase = (event: StoryEvent, names: readonly string[], phrase: string): boolean =>
  PILL_KINDS.has(event.kind) &&
  'node' in event &&
  matchPhrase(`${names[event.node]}: ${event.label}`, phrase) !== undefined;

const asPill = (event: StoryEvent, tone: 'good' | 'bad'): StoryEvent =>
  'node' in event ? { hasCrown: false, ...event, kind: 'fact', tone } : event;

/** A fact that no move has changed stands before the last message of its node, which it explains, or else at the end. */
function whereItMatters(events: readonly StoryEvent[], node: number): number {
  const sending = events.findLastIndex((event) => event.kind === 'sending' && event.node === node);
  return sending < 0 ? events.findLastIndex(({ kind }) => kind !== 'note') + 1 : sending;
}

export const isMissedMessage = ({ label }: StoryEvent, { missed = [] }: TimelineOptions): boolean =>
  missed.some((phrase) => matchPhrase(label, phrase));

function withoutLeftovers(
  sending: StoryEventOf<'sending'>,
  story: Story,
  state: BoardState,
  telling: TimelineOptions,
): StoryEvent {
  const matters = isMissedMessage(sending, telling) && sending.move < story.moves.length;
  const waiting = sending.waiting.filter(({ key }) => matters || state.messages.some((kept) => kept.key === key));
  const receivers = formatList(waiting.map(({ to }) => story.names[to] ?? ''));
  const destination = story.lanes.length > 2 ? ` to ${receivers}` : '';
  const saying = (label: string): StoryEvent => ({ ...sending, waiting, label });
  if (waiting.every(({ from, to }) => isCutBetween(state, from, to))) {
    return saying(`“${sending.label}” can’t reach ${receivers}`);
  }
  if (sending.move === story.moves.length) return saying(`sends “${sending.label}”${destination}`);
  return saying(`“${sending.label}” still in flight${destination}`);
}
