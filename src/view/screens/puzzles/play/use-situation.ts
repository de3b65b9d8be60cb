/** Decides whether a round's situation (its background text) shares the screen with the live, playable board. */
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import { hasTimeline } from '#view/figures/timeline/events.ts';
import { isAtRoundStart } from '#simulation/puzzles/attempt.ts';
import { observeSize } from '#view/ui/layout/observe-size.ts';
import { useIsSplit, useMediaQuery } from '#view/ui/layout/use-media-query.ts';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';
import { focusGoal } from './round-goal.tsx';
import type { PuzzleStageProps } from '../stage-props.ts';

/**
 * Where the situation is shown:
 * - `pinned`: always visible, on a large screen.
 * - `shared`: above the live board, for as long as both fit.
 * - `first`: before the live board, until the player taps Start, because they don't both fit.
 * - `folded`: hidden, because the board needs the space.
 */
export type SituationPlacement = 'pinned' | 'shared' | 'first' | 'folded';

interface BoardStatus {
  /** Playing out a mistake needs all the available space. */
  readonly isDeadEnd: boolean;
  /** A claim replaces the board, so there's nothing to measure. */
  readonly isClaiming: boolean;
}

interface Situation {
  readonly placement: SituationPlacement;
  /** Dismisses the situation and makes the board live. */
  readonly dismissSituation: () => void;
}

/**
 * Only a timeline can share a small screen with the situation. Its buttons are anchored to the bottom, so hiding the
 * situation just makes it taller. On a custom game's stage, the nodes would move.
 */
export function useSituation(
  { roundInPlay, attempt }: PuzzleStageProps,
  { isDeadEnd, isClaiming }: BoardStatus,
): Situation {
  const isSplit = useIsSplit();
  const isLarge = useMediaQuery('(min-width: 600px) and (min-height: 1000px)') || isSplit;
  const isAtStart = isAtRoundStart(roundInPlay, attempt);
  const canShare = hasTimeline(roundInPlay.game);
  const [isCrowded, setCrowded] = useState(false);
  const [hasStarted, setStarted] = useState(!isAtStart);
  const canFit = canShare && !isCrowded && !isDeadEnd;
  const placement = choosePlacement({ isLarge, canFit, isUnread: isAtStart && !hasStarted });
  const isLive = placement !== 'first';
  useLayoutEffect(() => {
    if (!isAtStart) setStarted(true);
  }, [isAtStart]);
  // Once the player has touched a live board, a smaller window must not replace their menu or dialog with the situation.
  useEffect(() => {
    if (!isLive || hasStarted) return undefined;
    const markStarted = (): void => setStarted(true);
    return onWindowEvents({ pointerdown: markStarted, click: markStarted, keydown: markStarted });
  }, [isLive, hasStarted]);
  // Once hidden for lack of space, the situation only gets another chance back at the start of the round.
  useLayoutEffect(() => {
    if (isDeadEnd) setCrowded(true);
    else if (isAtStart) setCrowded(false);
  }, [isDeadEnd, isAtStart]);
  const shouldMeasure = placement === 'shared' && !isClaiming;
  useLayoutEffect(
    () =>
      shouldMeasure
        ? watchForCrowding(isAtStart ? MIN_OPENING_REM : MIN_TIMELINE_REM, () => setCrowded(true))
        : undefined,
    [shouldMeasure, attempt],
  );
  const dismissSituation = (): void => {
    setStarted(true);
    window.scrollTo(0, 0);
    focusGoal();
  };
  // A board that isn't live yet still looks tappable, so a tap on it does the same as Start.
  useEffect(() => (isLive ? undefined : watchBoardTaps(dismissSituation)), [isLive]);
  return { placement, dismissSituation };
}

function choosePlacement({
  isLarge,
  canFit,
  isUnread,
}: Record<'isLarge' | 'canFit' | 'isUnread', boolean>): SituationPlacement {
  if (isLarge) return 'pinned';
  if (canFit) return 'shared';
  return isUnread ? 'first' : 'folded';
}

/** Calls `onTap` on any click on the board. Returns a function that stops watching. */
function watchBoardTaps(onTap: () => void): () => void {
  const board = document.querySelector('[data-table]');
  board?.addEventListener('click', onTap);
  return () => board?.removeEventListener('click', onTap);
}

/**
 * Calls `onCrowded` if the situation leaves the timeline too little space. It checks before the next paint, and
 * whenever the window or the text is resized. Returns a function that stops watching.
 */
function watchForCrowding(minTimelineRem: number, onCrowded: () => void): () => void {
  const check = (): void => {
    if (!hasEnoughSpace(minTimelineRem)) onCrowded();
  };
  const stopObserving = observeSize(document.querySelector('[data-situation]'), check);
  const stopListening = onWindowEvents({ resize: check });
  return () => {
    stopObserving();
    stopListening();
  };
}

/** A timeline needs this height to show a message and its response. That's 136 px at the default text size. */
const MIN_TIMELINE_REM = 8.5;

/** Before the first move, the latest message is enough, because the situation says what has happened so far. */
const MIN_OPENING_REM = 5.5;

/** Whether the timeline's event area (`data-past`) is tall enough, and the page fits without scrolling. */
function hasEnoughSpace(minTimelineRem: number): boolean {
  const page = document.documentElement;
  const timeline = document.querySelector('[data-table] [data-past]');
  const remPx = Number.parseFloat(getComputedStyle(page).fontSize);
  return timeline !== null && timeline.clientHeight >= minTimelineRem * remPx && page.scrollHeight <= innerHeight + 1;
}
