import type { TimelineData, TimelineEvent } from './events.ts';

/**
 * Describes a timeline for screen readers, with one sentence for each move and its effects. A sentence about the
 * initial state comes first, if there's anything to say about it.
 */
export function describeTimeline({ names, zones = [], events, moves }: TimelineData): readonly string[] {
  const zonePhrases = zones.flatMap((zone, node) => (zone ? `${names[node]} is in ${zone}` : []));
  return [['At the start', ...zonePhrases].join('; '), ...moves].flatMap((sentence, move) => {
    const effects = events
      .filter((event) => event.move === move)
      .flatMap((event) => describeEffect(event, names) ?? []);
    return move === 0 && effects.length + zonePhrases.length === 0 ? [] : `${[sentence, ...effects].join('; ')}.`;
  });
}

const TONE_SUFFIXES = {
  bad: ' (this is what went wrong)',
  good: ' (this decides the outcome)',
  strong: ' (this was the goal)',
};

function describeEffect(event: TimelineEvent, names: readonly string[]): string | undefined {
  if (event.kind === 'note') return event.label;
  const name = names[event.node];
  if (event.kind === 'fact') return `${name}: ${event.label}${event.tone ? TONE_SUFFIXES[event.tone] : ''}`;
  if (event.kind === 'lapse') return `${name}: ${event.label}`;
  if (event.kind === 'erasure') return `${name} ${event.label}`;
  if (event.kind !== 'sending' || event.waiting.length === 0) return undefined;
  return event.waiting.map(({ noun, to }) => `${noun} has not reached ${names[to]}`).join('; ');
}

/** An important event, which the timeline names at its top edge once the event has scrolled out of view. */
export interface TurningPoint {
  readonly label: string;
  /** The event's vertical position on the canvas. */
  readonly y: number;
}

/**
 * Finds the events that a reader would lose track of once they scroll out of view, oldest first: highlighted facts,
 * facts erased by a crash, and notes other than dividers.
 */
export const findTurningPoints = (
  { events, names }: TimelineData,
  eventYs: readonly number[],
): readonly TurningPoint[] =>
  events.flatMap((event, index) => {
    const y = eventYs[index] ?? 0;
    if (event.kind === 'erasure' || (event.kind === 'fact' && event.tone)) {
      return { label: `${names[event.node]}: ${event.label}`, y };
    }
    return event.kind === 'note' && !event.isDivider ? { label: event.label, y } : [];
  });
