/** Decides whether a round's situation shares the screen with the live board. */
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import { hasTimeline } from '#view/figures/timeline/story.ts';
import { isAtRoundStart } from '#simulation/puzzles/attempt.ts';
import { observeSize } from '#view/ui/layout/observe-size.ts';
import { useIsSplit, useMediaQuery } from '#view/ui/layout/use-media-query.ts';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';
import { focusGoal } from './round-goal.tsx';
import type { PuzzleStageProps } from './stage-props.ts';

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
  readonly start: () => void;
}

/**
 * A timeline's buttons are anchored to the bottom of the screen, so hiding the situation only makes the timeline
 * taller. The nodes on a custom game's stage would move, so a phone never shows the situation above a live stage.
 */
export function useSituation(
  { roundInPlay, attempt }: PuzzleStageProps,
  { isDeadEnd, isClaiming }: BoardStatus,
): Situation {
  const isSplit = useIsSplit();
  const isLarge = useMediaQuery('(min-width: 600px) and (min-height: 1000px)') || isSplit;
  const isOpening = isAtRoundStart(roundInPlay, attempt);
  const canShare = hasTimeline(roundInPlay.game);
  const [isCrowded, setCrowded] = useState(false);
  const [hasStarted, setStarted] = useState(!isOpening);
  const canFit = canShare && !isCrowded && !isDeadEnd;
  const placement = choosePlacement({ isLarge, canFit, isUnread: isOpening && !hasStarted });
  const isLive = placement !== 'first';
  useLayoutEffect(() => {
    if (!isOpening) setStarted(true);
  }, [isOpening]);
  // Once the player has touched a live board, a smaller window must not replace their menu or dialog with the situation.
  useEffect(() => {
    if (!isLive || hasStarted) return undefined;
    const markStarted = (): void => setStarted(true);
    return onWindowEvents({ pointerdown: markStarted, click: markStarted, keydown: markStarted });
  }, [isLive, hasStarted]);
  useLayoutEffect(() => {
    if (isDeadEnd) setCrowded(true);
    else if (isOpening) setCrowded(false);
  }, [isDeadEnd, isOpening]);
  const shouldMeasure = placement === 'shared' && !isClaiming;
  useLayoutEffect(
    () => (shouldMeasure ? watchForCrowding(() => setCrowded(true)) : undefined),
    [shouldMeasure, attempt],
  );
  const start = (): void => {
    setStarted(true);
    window.scrollTo(0, 0);
    focusGoal();
  };
  // A board that isn't live yet still looks tappable, so a tap on it does the same as Start.
  useEffect(() => (isLive ? undefined : watchBoardTaps(start)), [isLive]);
  return { placement, start };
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

/** Returns a function that stops watching. */
function watchBoardTaps(onTap: () => void): () => void {
  const board = document.querySelector('[data-table]');
  board?.addEventListener('click', onTap);
  return () => board?.removeEventListener('click', onTap);
}

/**
 * Checks the available space before the next paint, and whenever the window or the text is resized. Returns a function
 * that stops watching.
 */
function watchForCrowding(onCrowded: () => void): () => void {
  const check = (): void => {
    if (!hasEnoughSpace()) onCrowded();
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

function hasEnoughSpace(): boolean {
  const page = document.documentElement;
  const timeline = document.querySelector('[data-table] [data-past]');
  const remPx = Number.parseFloat(getComputedStyle(page).fontSize);
  return timeline !== null && timeline.clientHeight >= MIN_TIMELINE_REM * remPx && page.scrollHeight <= innerHeight + 1;
}
