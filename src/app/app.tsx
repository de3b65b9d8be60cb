import { useEffect, useErrorBoundary, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { formatDocumentTitle } from '#view/features/page/screen.ts';
import { CAME_FROM } from '#device/services/browser/navigation-service.ts';
import { ServicesContext, type Services } from '#device/services/services.ts';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import { loadPageStyles } from '#view/ui/styles/stylesheets.ts';
import type { AppNavigation } from './navigation/app-navigation.ts';
import { Layout } from './shell/layout.tsx';
import { openPage, type Page } from './page.ts';
import {
  scrollToFragment,
  isInClosedDetails,
  isFocusTaken,
  restorePagePosition,
} from './navigation/scroll-and-focus.ts';

const loadErrorScreen = () => import('./shell/error-screen.tsx').then((file) => file.ErrorScreen);

interface AppProps {
  readonly services: Services;
  readonly navigation: AppNavigation;
  /** The page for the URL that the app was opened at. */
  readonly firstPage: Page;
}

export function App(props: AppProps) {
  return (
    <ServicesContext.Provider value={props.services}>
      <CurrentPage {...props} />
    </ServicesContext.Provider>
  );
}

/** Shows the page for the current URL. The old page stays on screen until the new one has loaded. */
function CurrentPage({ services, navigation, firstPage }: AppProps) {
  const lastNavigation = navigation.lastNavigation.value;
  const targetPath = lastNavigation?.path ?? firstPage.path;
  const [page, setPage] = useState(firstPage);
  /** The last page whose scroll position and focus were set. */
  const lastSettledPage = useRef<Page>(null);
  /** The element that had the focus when the navigation started. */
  const focusBeforeNavigation = useRef<Element>(null);
  const [cameFrom, setCameFrom] = useState<string>();
  const [renderError, resetRenderError] = useErrorBoundary((error) => console.error(error));
  // Once the learner leaves a screen, its services can no longer change the history entry.
  const screenServices = useMemo(
    (): Services => ({ ...services, navigation: { ...navigation, ...navigation.createEntryWriters(page.path) } }),
    [page.path],
  );

  navigation.setShownPath(page.path);
  useLayoutEffect(navigation.listen, []);

  // Load the page for the new URL, and discard the result if the learner navigates again in the meantime.
  useLayoutEffect(() => {
    if (targetPath === page.path) return;
    let isCurrent = true;
    focusBeforeNavigation.current = document.activeElement;
    void Promise.all([openPage(targetPath, services.content), loadPageStyles(targetPath)]).then(([nextPage]) => {
      if (!isCurrent) return;
      resetRenderError();
      if (lastNavigation?.isNewEntry) window.scrollTo(0, 0);
      setPage(nextPage);
    });
    return () => {
      isCurrent = false;
    };
  }, [targetPath]);

  // This runs before a screen's `useEffect`s (but after its layout effects), so a screen with several views can set a
  // more specific title in a `useEffect`.
  useLayoutEffect(() => void (document.title = formatDocumentTitle(page.title)), [page]);

  // Set the scroll position and the focus after each navigation.
  useEffect(() => {
    // Wait until the new page has loaded.
    if (page.path !== targetPath) return;
    const { fragment } = navigation.currentUrl();
    const isNewScreen = targetPath !== lastSettledPage.current?.path;
    if (isNewScreen) {
      // If the learner left an activity to look up a paragraph (a link with a fragment), record the activity in the
      // history entry, so that the layout can offer a way back. Moving on to another activity isn't looking up.
      const interruptedActivity = lastSettledPage.current?.screen?.activity;
      if (lastNavigation?.isNewEntry && interruptedActivity && fragment && !page.screen?.activity) {
        navigation.setEntryState(CAME_FROM, interruptedActivity);
      }
      lastSettledPage.current = page;
      setCameFrom(navigation.entryState(CAME_FROM));
    }
    // This runs after the first paint, so a screen whose data loaded quickly may already have moved the focus.
    if (isNewScreen && isFocusTaken(focusBeforeNavigation.current)) return;
    // The browser restores the scroll position itself when going back or forward within one screen, such as between its
    // footnotes. We only step in if the target is hidden in a closed `<details>` element.
    if (!isNewScreen && !lastNavigation?.isNewEntry && !lastNavigation?.hasQueryChanged) {
      return isInClosedDetails(fragment) ? scrollToFragment(fragment) : undefined;
    }
    if (lastNavigation?.pagePosition) return restorePagePosition(lastNavigation.pagePosition);
    // Scroll after any navigation. On the first load, only scroll if the URL has a fragment.
    if (lastNavigation || fragment) scrollToFragment(fragment);
  }, [page, lastNavigation]);

  return (
    <Layout cameFrom={cameFrom} tab={page.tab} isFocused={page.screen?.isFocused} updates={navigation.updates}>
      <ServicesContext.Provider key={page.path} value={screenServices}>
        {renderError ? <Deferred load={loadErrorScreen} props={{ error: renderError }} /> : page.view()}
      </ServicesContext.Provider>
    </Layout>
  );
}
