import { useEffect, useState } from 'preact/hooks';

/** The delay between events during playback, which is long enough to read a short sentence. */
const STEP_MS = 1100;

export interface RunPlayer {
  /** How many events are shown. */
  readonly until: number;
  /** Whether the learner has started playback or moved to another step. */
  readonly hasInteracted: boolean;
  readonly isPlaying: boolean;
  readonly isAtEnd: boolean;
  /** Whether the end of the run has been reached, now or earlier. */
  readonly hasEnded: boolean;
  /** `step` moves forward by one event, and `back` moves back by one. Both pause playback. */
  readonly step: () => void;
  readonly back: () => void;
  /** Shows the next event at once and keeps playing. At the end of the run, it restarts from the beginning instead. */
  readonly play: () => void;
  readonly pause: () => void;
  /** Jumps to the point where this many events are shown, and pauses. */
  readonly seek: (until: number) => void;
}

/**
 * Plays a run of `eventCount` events. Until playback starts or the learner uses the controls, it shows
 * `defaultPosition` events. That number can change between renders, for example when a prediction is answered.
 */
export function useRunPlayer(eventCount: number, defaultPosition: number): RunPlayer {
  // How many events are shown, or `null` to follow `defaultPosition`.
  const [position, setPosition] = useState<number | null>(null);
  const [isPlaying, setPlaying] = useState(false);
  const [hasEnded, setEnded] = useState(false);
  const until = position ?? defaultPosition;
  const isAtEnd = until >= eventCount;

  useEffect(() => {
    if (!isPlaying) return;
    const timer = setInterval(
      () => setPosition((previousPosition) => Math.min(eventCount, (previousPosition ?? defaultPosition) + 1)),
      STEP_MS,
    );
    return () => clearInterval(timer);
  }, [isPlaying, eventCount, defaultPosition]);
  useEffect(() => {
    if (!isAtEnd) return;
    setPlaying(false);
    setEnded(true);
  }, [isAtEnd]);

  const seek = (newPosition: number) => {
    setPlaying(false);
    setPosition(Math.min(eventCount, Math.max(0, newPosition)));
  };
  return {
    until,
    hasInteracted: position !== null,
    isPlaying,
    isAtEnd,
    hasEnded: hasEnded || isAtEnd,
    step: () => seek(until + 1),
    back: () => seek(until - 1),
    play: () => {
      setPosition(isAtEnd ? 0 : Math.min(eventCount, until + 1));
      setPlaying(true);
    },
    pause: () => setPlaying(false),
    seek,
  };
}
