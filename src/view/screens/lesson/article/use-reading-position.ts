import { useLayoutEffect } from 'preact/hooks';
import type { HistoryStateKey, NavigationService } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { afterLayout } from '#view/ui/layout/after-layout.ts';
import { moveFocus } from '#view/ui/layout/focus.ts';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';
import type { LessonModel } from '../lesson-model.ts';
import type { LessonState, LessonPosition } from '../lesson-state.ts';
import { createPositionSaver } from './position-saver.ts';

/** The ID of the article that this history entry has shown. */
const OPENED: HistoryStateKey<string> = { name: 'wasArticleOpened' };

/** Scrolling less than this after arriving is only a nudge. */
const READING_ON_PX = 100;

/**
 * Opens the article at the linked block or the saved heading, and then tells the model which part is being read. It
 * waits for the answers and notes, because they change the height of what's above.
 */
export function useReadingPosition(model: LessonModel, isLoaded: boolean): void {
  const { navigation } = useServices();
  useLayoutEffect(() => {
    if (!isLoaded) return undefined;
    let stop = afterLayout(() => {
      if (openAtPlace(model.state.value, navigation)) model.scrollToPart(partInView());
      stop = followScrolling(model, navigation);
    });
    return () => stop();
  }, [isLoaded]);
}

/** Returns whether it has scrolled to a link's target. */
function openAtPlace({ at, hasNavigated }: LessonState, navigation: NavigationService): boolean {
  const linked = document.getElementById(navigation.currentUrl().fragment);
  const isReturn = !hasNavigated && navigation.entryState(OPENED) !== undefined;
  // The router or the browser has restored the exact position, or the reader didn't wait for the app to start.
  const isPlaced = isReturn ? linked !== null || partInView() === at : !hasNavigated && !linked;
  if (isPlaced && (scrollY > 0 || document.activeElement?.closest('[data-option]'))) return false;
  const target = linked ?? headingOf(at);
  if (target) target.scrollIntoView({ block: 'start' });
  else scrollTo(0, 0);
  // The router only restores a position if nothing but the title has the focus.
  moveFocus((isReturn ? null : target) ?? document.querySelector<HTMLElement>('[data-article] h1'));
  return linked !== null;
}

function followScrolling(model: LessonModel, navigation: NavigationService): () => void {
  const { id } = model.state.value.section;
  const saver = createPositionSaver(model.readPart);
  let { fragment } = navigation.currentUrl();
  let hasReadOn = watchArrival(fragment);
  const markEntry = (): void => navigation.setEntryState(OPENED, id);
  const scroll = (): void => {
    // After Back, the browser can scroll to the other page's position while the article is still shown.
    if (navigation.entryState(OPENED) !== id) return;
    const { at, questions } = model.state.value;
    const part = partInView();
    const isJump = navigation.currentUrl().fragment !== fragment;
    // A reload shouldn't return to a link's target once the reader has moved on. Back needs the fragment to reopen a question.
    if (!isJump && part !== at && !questions) navigation.rewriteUrl({ fragment: '' });
    ({ fragment } = navigation.currentUrl());
    if (isJump) hasReadOn = watchArrival(fragment);
    model.scrollToPart(part);
    saver.note(hasReadOn() ? part : null);
  };
  markEntry();
  const stops = [navigation.onUrlChange(markEntry), onWindowEvents({ scroll }), saver.stop];
  return () => {
    for (const stop of stops) stop();
  };
}

/**
 * Returns a test of whether the reader has left the spot where they are now. It watches an element, because the scroll
 * position also changes when the text above reflows.
 */
function watchArrival(fragment: string): () => boolean {
  const landmark = document.getElementById(fragment) ?? headingOf(partInView()) ?? document.body;
  const { top } = landmark.getBoundingClientRect();
  let hasLeft = false;
  return () => (hasLeft ||= Math.abs(landmark.getBoundingClientRect().top - top) >= READING_ON_PX);
}

const headingOf = (part: LessonPosition): HTMLElement | null => document.querySelector(`[data-heading="${part}"]`);

/** The last part whose heading is above the middle of the window. The opening question is part 0. */
function partInView(): number {
  const headings = [...document.querySelectorAll<HTMLElement>('[data-heading]')];
  const heading = headings.findLast((each) => each.getBoundingClientRect().top < innerHeight / 2);
  return Number(heading?.dataset['heading'] ?? 0);
}
