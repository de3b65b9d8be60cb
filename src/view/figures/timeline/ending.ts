/** Edits the story of a run that is over, so that its cause and its outcome stand out. */
import { listed } from '#base/format-list.ts';
import { marksOn, type BoardMarking } from '#view/figures/play/marks.ts';
import { isCutBetween } from '#view/figures/board/describe-messages.ts';
import type { BoardState } from '#simulation/simulator/board.ts';
import { decidingFacts, drawnLabel, type Telling } from './deciding-facts.ts';
import { valuesIn } from '#simulation/puzzles/phrases.ts';
import { factEvent, type EventOf, type Story, type StoryEvent } from './story.ts';

export interface Ending {
  /** The last board, with only those messages that explain the ending. */
  readonly state: BoardState;
  readonly marks: BoardMarking;
  /** Phrases for the events that stand out instead of the marked facts, if the run has any of them. */
  readonly highlights?: readonly string[] | undefined;
}

export function withEnding(story: Story, { state, marks, highlights = [] }: Ending, telling: Telling): Story {
  const events = story.events.map((event) =>
    event.kind === 'sending' ? withoutLeftovers(event, story, state, telling) : event,
  );
  const tone = marks.meaning === 'broken' ? 'bad' : 'good';
  const places = highlights.map((phrase) => events.findLastIndex((event) => isHighlighted(event, story.names, phrase)));
  if (places.some((place) => place >= 0)) {
    return { ...story, events: events.map((event, place) => (places.includes(place) ? asPill(event, tone) : event)) };
  }
  for (const [self, node] of state.nodes.entries()) {
    for (const fact of decidingFacts(node, telling, { marks: marksOn(self, marks) })) {
      if (!fact.tags.some(({ isMarked }) => isMarked)) continue;
      const drawn = events.findLastIndex(
        (event) => event.kind === 'fact' && event.node === self && event.label === drawnLabel(fact),
      );
      const place = drawn < 0 ? whereItMatters(events, self) : drawn;
      const move = events[place]?.move ?? story.moves.length;
      events.splice(place, drawn < 0 ? 0 : 1, { ...factEvent(fact, node, self, move), tone });
    }
  }
  return { ...story, events };
}

const PILL_KINDS: ReadonlySet<StoryEvent['kind']> = new Set(['fact', 'lapse', 'erasure', 'action']);

export const isHighlighted = (event: StoryEvent, names: readonly string[], phrase: string): boolean =>
  PILL_KINDS.has(event.kind) &&
  'node' in event &&
  valuesIn(`${names[event.node]}: ${event.label}`, phrase) !== undefined;

const asPill = (event: StoryEvent, tone: 'good' | 'bad'): StoryEvent =>
  'node' in event ? { hasCrown: false, ...event, kind: 'fact', tone } : event;

/** A fact that no move has changed stands before the last message of its node, which it explains, or else at the end. */
function whereItMatters(events: readonly StoryEvent[], node: number): number {
  const sending = events.findLastIndex((event) => event.kind === 'sending' && event.node === node);
  return sending < 0 ? events.findLastIndex(({ kind }) => kind !== 'note') + 1 : sending;
}

export const isMissed = ({ label }: StoryEvent, { missed = [] }: Telling): boolean =>
  missed.some((phrase) => valuesIn(label, phrase));

function withoutLeftovers(sending: EventOf<'sending'>, story: Story, state: BoardState, telling: Telling): StoryEvent {
  const matters = isMissed(sending, telling) && sending.move < story.moves.length;
  const waiting = sending.waiting.filter(({ key }) => matters || state.messages.some((kept) => kept.key === key));
  const receivers = listed(waiting.map(({ to }) => story.names[to] ?? ''));
  const destination = story.lanes.length > 2 ? ` to ${receivers}` : '';
  const saying = (label: string): StoryEvent => ({ ...sending, waiting, label });
  if (waiting.every(({ from, to }) => isCutBetween(state, from, to))) {
    return saying(`“${sending.label}” can’t reach ${receivers}`);
  }
  if (sending.move === story.moves.length) return saying(`sends “${sending.label}”${destination}`);
  return saying(`“${sending.label}” still in flight${destination}`);
}
