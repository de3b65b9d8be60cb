import type { Story, StoryEvent } from './story.ts';

/** What a timeline shows, for those who cannot see it: how the run begins, and then each move with its effects. */
export function storySentences({ names, events, moves }: Story): readonly string[] {
  return ['At the start', ...moves].flatMap((sentence, move) => {
    const effects = events.filter((event) => event.move === move).flatMap((event) => effectWords(event, names) ?? []);
    return move === 0 && effects.length === 0 ? [] : `${[sentence, ...effects].join('; ')}.`;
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

/** The latest thing before the last move that no machine shows, and that would therefore scroll away with the past. */
export function turningPointOf({ events, names, moves }: Story): string | undefined {
  const event = events.findLast(({ kind, move }) => move < moves.length && (kind === 'note' || kind === 'erasure'));
  return event?.kind === 'erasure' ? `${names[event.node]}: ${event.label}` : event?.label;
}
