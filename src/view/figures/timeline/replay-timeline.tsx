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
  readonly telling: TimelineOptions;
  /** Present once the run is over. */
  readonly ending?: StoryEnding | undefined;
}

/** A run that can only be looked at. It is drawn anew when its replay changes. */
export function ReplayTimeline({ game, replay, telling, ending, ...frame }: ReplayTimelineProps) {
  const story = useMemo(() => {
    const whole = buildStory(game, replay, telling);
    return ending ? applyStoryEnding(whole, ending, telling) : addReceiversToLabels(whole);
  }, [replay]);
  return <Timeline story={story} {...frame} />;
}
