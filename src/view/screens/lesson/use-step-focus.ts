import type { RefObject } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { useServices } from '#device/services/services.ts';
import { afterLayout } from '#view/ui/layout/after-layout.ts';
import { moveFocus } from '#view/ui/layout/focus.ts';
import type { LessonModel } from './lesson-model.ts';
import { isInArticle } from './lesson-state.ts';

/**
 * When the learner moves to another step, scrolls to the top and focuses the step's text before it's painted. Outside
 * the steps, it goes to the element that the URL's fragment names, or else to the first heading.
 */
export function useStepFocus(model: LessonModel, pageRef: RefObject<HTMLElement | null>): void {
  const { navigation } = useServices();
  const { at: position, isLoaded, onePageAt } = model.state.value;
  // `onePageAt` is `null` outside the one-page view.
  const isOnePage = onePageAt !== null || isInArticle(model.state.value);
  useLayoutEffect(() => {
    // The one-page view and articles manage the focus themselves.
    if (!isLoaded || isOnePage) return undefined;
    // If the learner answered before the log was read, they're already reading the verdict.
    if (document.activeElement?.matches('[data-step] [data-verdict]')) return undefined;
    const { fragment } = navigation.currentUrl();
    // The `cards` position shows a recall prompt, which focuses itself so that screen readers read out its question.
    const shouldMoveFocus = position !== 'cards';
    // This attribute stops `app/focus-recovery.ts` from moving the focus elsewhere in the meantime.
    const setAwaitingFocus = (isAwaiting: boolean) => pageRef.current?.toggleAttribute('data-awaits-focus', isAwaiting);
    setAwaitingFocus(shouldMoveFocus);
    // A heading's box changes when it loses the focus, so blur it before layout.
    if (shouldMoveFocus) (document.activeElement as HTMLElement | null)?.blur();

    const cancel = afterLayout(() => {
      setAwaitingFocus(false);
      const linkedElement = document.querySelector('[data-step]') ? null : document.getElementById(fragment);
      // All steps share one heading, so focus the step's own text, which is the part that has changed.
      const stepText = document.querySelector<HTMLElement>('[data-step] [data-opens-step]');
      const focusTarget = linkedElement ?? stepText ?? document.querySelector<HTMLElement>('main h1, main h2');
      if (!focusTarget) return;
      if (linkedElement) linkedElement.scrollIntoView({ block: 'center' });
      else window.scrollTo(0, 0);
      // On a slow phone, the learner may have moved the focus before this frame, in which case we leave it alone. Focus
      // on the title doesn't count, because the router puts it there on arrival.
      if (shouldMoveFocus && document.activeElement?.matches('body, h1')) moveFocus(focusTarget);
    });
    return () => {
      cancel();
      setAwaitingFocus(false);
    };
  }, [position, isLoaded, isOnePage]);
}
