import type { RefObject } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { useServices } from '#device/services/services.ts';
import { afterLayout } from '#view/ui/layout/after-layout.ts';
import { moveFocus } from '#view/ui/layout/focus.ts';
import type { LessonModel } from './lesson-model.ts';
import { isInArticle } from './lesson-state.ts';

/** After a step forward or back, scrolls to the top and moves the focus there, before the step is painted. */
export function useStepFocus(model: LessonModel, page: RefObject<HTMLElement | null>): void {
  const { navigation } = useServices();
  const { at, isLoaded, onePageAt } = model.state.value;
  const isOnePage = onePageAt !== null || isInArticle(model.state.value);
  useLayoutEffect(() => {
    // The one page and an article take the focus themselves.
    if (!isLoaded || isOnePage) return undefined;
    const { fragment } = navigation.currentUrl();
    // A recall prompt takes the focus itself, so that its question is spoken.
    const movesFocus = at !== 'cards';
    // The mark keeps `app/focus-recovery.ts` from handing the focus to something else meanwhile.
    const markAwaiting = (isAwaiting: boolean) => page.current?.toggleAttribute('data-awaits-focus', isAwaiting);
    markAwaiting(movesFocus);
    // A heading changes its box when it loses the focus, so that has to happen before the layout.
    if (movesFocus) (document.activeElement as HTMLElement | null)?.blur();

    const cancel = afterLayout(() => {
      markAwaiting(false);
      const named = document.querySelector('[data-step]') ? null : document.getElementById(fragment);
      // The steps share their heading, so their own words say what is new.
      const words = document.querySelector<HTMLElement>('[data-step] [data-opens-step]');
      const focus = named ?? words ?? document.querySelector<HTMLElement>('main h1, main h2');
      if (!focus) return;
      if (named) named.scrollIntoView({ block: 'center' });
      else window.scrollTo(0, 0);
      // On a busy phone, the learner may have moved the focus before the frame, and then it stays where it is.
      // The title does not count, because the router focuses it on arrival.
      if (movesFocus && document.activeElement?.matches('body, h1')) moveFocus(focus);
    });
    return () => {
      cancel();
      markAwaiting(false);
    };
  }, [at, isLoaded, isOnePage]);
}
