import { layOutStory, type StoryLayout } from './lay-out-story.ts';
import { createScaledLayout } from './lay-out-to-scale.ts';
import { getEventsUpToMove } from './story-rows.ts';
import type { Story, StoryEvent } from './story.ts';

const SPACING = 4;

/** Returns the layout of a run's story after any number of moves. Whatever has been drawn keeps its place in later ones. */
export function createPlaybackLayout(story: Story, width: number): (until: number) => StoryLayout {
  const layOut = story.timeAxis
    ? createScaledLayout(story, width)
    : (events: readonly StoryEvent[]): StoryLayout => layOutStory({ ...story, events }, width, 0, SPACING);
  const whole = layOut(story.events);
  return (until) => (until >= story.moves.length ? whole : layOut(getEventsUpToMove(story, until)));
}
