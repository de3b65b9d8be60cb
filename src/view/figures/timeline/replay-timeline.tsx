import { useMemo } from 'preact/hooks';
import type { Game } from '#simulation/puzzles/game.ts';
import type { Replay } from '#simulation/simulator/replay.ts';
import type { Telling } from './deciding-facts.ts';
import { withEnding, type Ending } from './ending.ts';
import { storyOf, withReceivers } from './story.ts';
import { Timeline, type TimelineProps } from './timeline.tsx';

export interface TimelineOfRunProps extends Omit<TimelineProps, 'story'> {
  readonly game: Game;
  readonly replay: Replay<unknown, unknown>;
  readonly telling: Telling;
  /** Present once the run is over. */
  readonly ending?: Ending | undefined;
}

/** A run that can only be looked at. It is drawn anew when its replay changes. */
export function TimelineOfRun({ game, replay, telling, ending, ...frame }: TimelineOfRunProps) {
  const story = useMemo(() => {
    const whole = storyOf(game, replay, telling);
    return ending ? withEnding(whole, ending, telling) : withReceivers(whole);
  }, [replay]);
  return <Timeline story={story} {...frame} />;
}
