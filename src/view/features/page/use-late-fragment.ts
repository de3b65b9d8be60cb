import { useLayoutEffect } from 'preact/hooks';
import { useServices } from '#device/services/services.ts';
import { moveFocus } from '#view/ui/layout/focus.ts';

/** Focuses and scrolls to the target of the URL's fragment, on a page where it's rendered after the router has looked. */
export function useLateFragment(isLoaded: boolean): void {
  const { navigation } = useServices();
  useLayoutEffect(() => {
    const target = isLoaded ? document.getElementById(navigation.currentUrl().fragment) : null;
    moveFocus(target);
    target?.scrollIntoView();
  }, [isLoaded]);
}
