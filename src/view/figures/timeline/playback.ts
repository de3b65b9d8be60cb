import { layOutInOrder, type TimelineLayout } from './lay-out-in-order.ts';
import { createScaledLayout } from './lay-out-to-scale.ts';
import { getEventsUpToMove } from './timeline-rows.ts';
import type { TimelineData, TimelineEvent } from './events.ts';

/** Extra vertical space between events, in canvas units. */
const EVENT_SPACING = 4;

/** Returns a function that lays out the timeline after any number of moves. Once drawn, an event keeps its position. */
export function createPlaybackLayout(timeline: TimelineData, width: number): (moveCount: number) => TimelineLayout {
  const layOut = timeline.timeAxis
    ? createScaledLayout(timeline, width)
    : (events: readonly TimelineEvent[]): TimelineLayout =>
        layOutInOrder({ ...timeline, events }, width, 0, EVENT_SPACING);
  const fullLayout = layOut(timeline.events);
  return (moveCount) =>
    moveCount >= timeline.moves.length ? fullLayout : layOut(getEventsUpToMove(timeline, moveCount));
}
