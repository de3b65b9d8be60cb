import { useLayoutEffect } from 'preact/hooks';
import type { HistoryStateKey, NavigationService } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { afterLayout } from '#view/ui/layout/after-layout.ts';
import { moveFocus } from '#view/ui/layout/focus.ts';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';
import type { LessonModel } from '../lesson-model.ts';
import type { LessonState, LessonPosition } from '../lesson-state.ts';
import { createPositionSaver } from './position-saver.ts';

/** Stores the ID of the article that this history entry has already shown. */
const OPENED_ARTICLE_KEY: HistoryStateKey<string> = { name: 'wasArticleOpened' };

/** After arriving, the reader has to scroll at least this far to count as having moved on. */
const MIN_READING_SCROLL_PX = 100;

/**
 * Opens the article at the linked block or the saved heading, and then keeps telling the model which part is being
 * read. It waits for the reader's answers and notes to load, because they change the height of the content above.
 */
export function useReadingPosition(model: LessonModel, isLoaded: boolean): void {
  const { navigation } = useServices();
  useLayoutEffect(() => {
    if (!isLoaded) return undefined;
    // `cleanUp` cancels the pending callback at first. Once the callback has run, it stops the scroll tracking instead.
    let cleanUp = afterLayout(() => {
      if (scrollToInitialPosition(model.state.value, navigation)) model.setVisiblePart(getVisiblePart());
      cleanUp = trackScrolling(model, navigation);
    });
    return () => cleanUp();
  }, [isLoaded]);
}

/** Scrolls to the linked block or the saved heading, if necessary. Returns whether it scrolled to a link's target. */
function scrollToInitialPosition({ at: savedPart, hasNavigated }: LessonState, navigation: NavigationService): boolean {
  const linkTarget = document.getElementById(navigation.currentUrl().fragment);
  // True after Back or a reload, when this history entry has already shown the article.
  const isReturn = !hasNavigated && navigation.entryState(OPENED_ARTICLE_KEY) !== undefined;
  // Don't scroll if the router or the browser has already restored the exact position (on a return), or if the reader
  // started scrolling or answering before the app loaded, and has no saved heading to go to.
  const mayKeepPosition = isReturn
    ? linkTarget !== null || getVisiblePart() === savedPart
    : !hasNavigated && !linkTarget && savedPart === 0;
  if (mayKeepPosition && (scrollY > 0 || document.activeElement?.closest('[data-option]'))) return false;
  const target = linkTarget ?? findHeading(savedPart);
  if (target) target.scrollIntoView({ block: 'start' });
  else scrollTo(0, 0);
  // On a return, focus the title, because the router doesn't restore the scroll position if anything else has the
  // focus.
  moveFocus((isReturn ? null : target) ?? document.querySelector<HTMLElement>('[data-article] h1'));
  return linkTarget !== null;
}

/**
 * Tells the model which part is in view as the reader scrolls, and saves that part once they've moved on from where
 * they arrived. Returns a function that stops tracking.
 */
function trackScrolling(model: LessonModel, navigation: NavigationService): () => void {
  const { id } = model.state.value.section;
  const saver = createPositionSaver(model.saveReadingPart);
  let { fragment } = navigation.currentUrl();
  let hasMovedOn = createMovedOnCheck(fragment);
  const markEntry = (): void => navigation.setEntryState(OPENED_ARTICLE_KEY, id);
  const handleScroll = (): void => {
    // After Back, the browser can scroll to the other page's position while the article is still shown.
    if (navigation.entryState(OPENED_ARTICLE_KEY) !== id) return;
    const { at: previousPart, questions: quizProgress } = model.state.value;
    const visiblePart = getVisiblePart();
    // A changed fragment means that this scroll came from following a link.
    const isJump = navigation.currentUrl().fragment !== fragment;
    // Clear the fragment once the reader scrolls to another part, so that a reload doesn't return to the link's target.
    // Keep it during the section's quiz, because Back needs it to reopen the question.
    if (!isJump && visiblePart !== previousPart && !quizProgress) navigation.rewriteUrl({ fragment: '' });
    ({ fragment } = navigation.currentUrl());
    if (isJump) hasMovedOn = createMovedOnCheck(fragment);
    model.setVisiblePart(visiblePart);
    saver.reportPart(hasMovedOn() ? visiblePart : null);
  };
  markEntry();
  const cleanUps = [navigation.onUrlChange(markEntry), onWindowEvents({ scroll: handleScroll }), saver.stop];
  return () => {
    for (const cleanUp of cleanUps) cleanUp();
  };
}

/**
 * Returns a function that reports whether the reader has scrolled `MIN_READING_SCROLL_PX` away from where they are now.
 * Once true, it stays true. It watches an element instead of the scroll offset, which also changes when the text above
 * reflows.
 */
function createMovedOnCheck(fragment: string): () => boolean {
  const landmark = document.getElementById(fragment) ?? findHeading(getVisiblePart()) ?? document.body;
  const { top: initialTop } = landmark.getBoundingClientRect();
  let hasLeft = false;
  return () => (hasLeft ||= Math.abs(landmark.getBoundingClientRect().top - initialTop) >= MIN_READING_SCROLL_PX);
}

const findHeading = (part: LessonPosition): HTMLElement | null => document.querySelector(`[data-heading="${part}"]`);

/**
 * Returns the index of the last part whose heading is above the middle of the viewport, or 0 if there's none. The
 * opening question, which has no heading, is part 0.
 */
function getVisiblePart(): number {
  const headings = [...document.querySelectorAll<HTMLElement>('[data-heading]')];
  const heading = headings.findLast((element) => element.getBoundingClientRect().top < innerHeight / 2);
  return Number(heading?.dataset['heading'] ?? 0);
}
