import { useMemo } from 'preact/hooks';
import type { Game } from '#simulation/puzzles/game.ts';
import type { Replay } from '#simulation/simulator/replay.ts';
import type { TimelineOptions } from './deciding-facts.ts';
import { applyStoryEnding, type StoryEnding } from './ending.ts';
import { buildStory, addReceiversToLabels } from './story.ts';
import { Timeline, type TimelineProps } from './timeline.tsx';

export interface ReplayTimelineProps extends Omit<TimelineProps, 'story'> {
  readonly game: Game;
  readonly replay: Replay<unknown, unknown>;
  /** The course's options for what the timeline shows and how it's worded. */
  readonly timelineOptions: TimelineOptions;
  /** Only set once the run is over. */
  readonly ending?: StoryEnding | undefined;
}

/** A read-only timeline of a run. The story is only rebuilt when `replay` changes. */
export function ReplayTimeline({ game, replay, timelineOptions, ending, ...timelineProps }: ReplayTimelineProps) {
  const story = useMemo(() => {
    const fullStory = buildStory(game, replay, timelineOptions);
    return ending ? applyStoryEnding(fullStory, ending, timelineOptions) : addReceiversToLabels(fullStory);
  }, [replay]);
  return <Timeline story={story} {...timelineProps} />;
}
