import type { Story, StoryEvent } from './story.ts';

/** What a timeline shows, for those who cannot see it: how the run begins, and then each move with its effects. */
export function describeStory({ names, zones = [], events, moves }: Story): readonly string[] {
  const places = zones.flatMap((zone, node) => (zone ? `${names[node]} is in ${zone}` : []));
  return [['At the start', ...places].join('; '), ...moves].flatMap((sentence, move) => {
    const effects = events.filter((event) => event.move === move).flatMap((event) => effectWords(event, names) ?? []);
    return move === 0 && effects.length + places.length === 0 ? [] : `${[sentence, ...effects].join('; ')}.`;
  });
}

const MARK_WORDS = {
  bad: ' (this is what went wrong)',
  good: ' (this decides the outcome)',
  strong: ' (this was the goal)',
};

function effectWords(event: StoryEvent, names: readonly string[]): string | undefined {
  if (event.kind === 'note') return event.label;
  const name = names[event.node];
  if (event.kind === 'fact') return `${name}: ${event.label}${event.tone ? MARK_WORDS[event.tone] : ''}`;
  if (event.kind === 'lapse') return `${name}: ${event.label}`;
  if (event.kind === 'erasure') return `${name} ${event.label}`;
  if (event.kind !== 'sending' || event.waiting.length === 0) return undefined;
  return event.waiting.map(({ noun, to }) => `${noun} has not reached ${names[to]}`).join('; ');
}

export interface TurningPoint {
  readonly words: string;
  /** Its height on the canvas. */
  readonly y: number;
}

/** The highlighted events, and those that no machine's state shows, which a reader would lose once they scroll away. Oldest first. */
export const findTurningPoints = ({ events, names }: Story, heights: readonly number[]): readonly TurningPoint[] =>
  events.flatMap((event, index) => {
    const y = heights[index] ?? 0;
    if (event.kind === 'erasure' || (event.kind === 'fact' && event.tone)) {
      return { words: `${names[event.node]}: ${event.label}`, y };
    }
    return event.kind === 'note' && !event.isDivider ? { words: event.label, y } : [];
  });
