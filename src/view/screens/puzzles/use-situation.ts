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
 * `pinned`: a large screen always shows it. `shared`: it's above the live board for as long as both fit. `first`: they don't
 * fit, so it comes before the board, until the player taps Start. `folded`: the board has taken its room.
 */
export type SituationPlacement = 'pinned' | 'shared' | 'first' | 'folded';

interface BoardStatus {
  /** A mistake needs all the room to play out. */
  readonly isDeadEnd: boolean;
  /** A claim replaces the board, so there's nothing to measure. */
  readonly isClaiming: boolean;
}

interface Situation {
  readonly place: SituationPlacement;
  /** Goes from the situation to the board. */
  readonly start: () => void;
}

/**
 * A timeline's buttons keep their distance from the bottom of the screen, so folding the situation only makes the timeline
 * taller. The nodes of a custom game's stage would move, so a phone never shows the situation above a live stage.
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
  const [hasBegun, setBegun] = useState(!isOpening);
  const canFit = canShare && !isCrowded && !isDeadEnd;
  const place = choosePlace({ isLarge, canFit, isUnread: isOpening && !hasBegun });
  const isLive = place !== 'first';
  useLayoutEffect(() => {
    if (!isOpening) setBegun(true);
  }, [isOpening]);
  // Once the player has touched a live board, a smaller window must not replace their menu or dialog with the situation.
  useEffect(() => {
    if (!isLive || hasBegun) return undefined;
    const begin = (): void => setBegun(true);
    return onWindowEvents({ pointerdown: begin, click: begin, keydown: begin });
  }, [isLive, hasBegun]);
  useLayoutEffect(() => {
    if (isDeadEnd) setCrowded(true);
    else if (isOpening) setCrowded(false);
  }, [isDeadEnd, isOpening]);
  const isMeasured = place === 'shared' && !isClaiming;
  useLayoutEffect(() => (isMeasured ? watchRoom(() => setCrowded(true)) : undefined), [isMeasured, attempt]);
  const start = (): void => {
    setBegun(true);
    window.scrollTo(0, 0);
    focusGoal();
  };
  // A board that isn't live yet still looks tappable, so a tap on it does the same as Start.
  useEffect(() => (isLive ? undefined : watchBoardTaps(start)), [isLive]);
  return { place, start };
}

function choosePlace({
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

/** Checks the room before the next paint, and when the window or the text is resized. Returns a function that stops this. */
function watchRoom(onCrowded: () => void): () => void {
  const check = (): void => {
    if (!hasRoom()) onCrowded();
  };
  const stopObserving = observeSize(document.querySelector('[data-situation]'), check);
  const stopListening = onWindowEvents({ resize: check });
  return () => {
    stopObserving();
    stopListening();
  };
}

/** A timeline needs this height to show a message and its response. It's 136 px at the usual text size. */
const MIN_TIMELINE_REM = 8.5;

function hasRoom(): boolean {
  const page = document.documentElement;
  const past = document.querySelector('[data-table] [data-past]');
  const remPx = Number.parseFloat(getComputedStyle(page).fontSize);
  return past !== null && past.clientHeight >= MIN_TIMELINE_REM * remPx && page.scrollHeight <= innerHeight + 1;
}
