import { layOutStory, type StoryLayout } from './lay-out-story.ts';
import { createScaledLayout } from './lay-out-to-scale.ts';
import { getEventsUpToMove } from './story-rows.ts';
import type { Story, StoryEvent } from './story.ts';

/** Extra vertical space between events, in canvas units. */
const EVENT_SPACING = 4;

/** Returns a function that lays out the story after any number of moves. Once drawn, an event keeps its position. */
export function createPlaybackLayout(story: Story, width: number): (moveCount: number) => StoryLayout {
  const layOut = story.timeAxis
    ? createScaledLayout(story, width)
    : (events: readonly StoryEvent[]): StoryLayout => layOutStory({ ...story, events }, width, 0, EVENT_SPACING);
  const fullLayout = layOut(story.events);
  return (moveCount) => (moveCount >= story.moves.length ? fullLayout : layOut(getEventsUpToMove(story, moveCount)));
}
