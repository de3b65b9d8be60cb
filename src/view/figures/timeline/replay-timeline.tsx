import { useMemo } from 'preact/hooks';
import type { Game } from '#simulation/puzzles/game.ts';
import type { Replay } from '#simulation/simulator/replay.ts';
import type { TimelineOptions } from './deciding-facts.ts';
import { applyEnding, type TimelineEnding } from './ending.ts';
import { buildTimeline, addReceiversToLabels } from './events.ts';
import { Timeline, type TimelineProps } from './timeline.tsx';

export interface ReplayTimelineProps extends Omit<TimelineProps, 'timeline'> {
  readonly game: Game;
  readonly replay: Replay<unknown, unknown>;
  /** The course's options for what the timeline shows and how it's worded. */
  readonly timelineOptions: TimelineOptions;
  /** Only set once the run is over. */
  readonly ending?: TimelineEnding | undefined;
}

/** A read-only timeline of a run. The timeline is only rebuilt when `replay` changes. */
export function ReplayTimeline({ game, replay, timelineOptions, ending, ...timelineProps }: ReplayTimelineProps) {
  const timeline = useMemo(() => {
    const fullTimeline = buildTimeline(game, replay, timelineOptions);
    return ending ? applyEnding(fullTimeline, ending, timelineOptions) : addReceiversToLabels(fullTimeline);
  }, [replay]);
  return <Timeline timeline={timeline} {...timelineProps} />;
}
