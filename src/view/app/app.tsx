import { useEffect, useErrorBoundary, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { formatDocumentTitle } from '#view/features/page/screen.ts';
import { CAME_FROM } from '#device/services/device/navigation-service.ts';
import { ServicesContext, type Services } from '#device/services/services.ts';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import { loadPageStyles } from '#view/ui/styles/stylesheets.ts';
import type { AppNavigation } from './app-navigation.ts';
import { Layout } from './layout.tsx';
import { openPage, type Page } from './page.ts';
import { scrollToFragment, isInClosedDetails, isFocusTaken, restorePagePosition } from './scroll-and-focus.ts';

const loadErrorScreen = () => import('./error-screen.tsx').then((file) => file.ErrorScreen);

interface AppProps {
  readonly services: Services;
  readonly navigation: AppNavigation;
  /** The page of the address that the app was opened at. */
  readonly first: Page;
}

export function App(props: AppProps) {
  return (
    <ServicesContext.Provider value={props.services}>
      <Pages {...props} />
    </ServicesContext.Provider>
  );
}

/** Shows the page for the current address. The old page stays until the new one is ready. */
function Pages({ services, navigation, first }: AppProps) {
  const move = navigation.lastMove.value;
  const path = move?.path ?? first.path;
  const [page, setPage] = useState(first);
  const shownPath = useRef('');
  const focusOnLeaving = useRef<Element>(null);
  const [cameFrom, setCameFrom] = useState<string>();
  const [crash, forget] = useErrorBoundary((error) => console.error(error));
  const screenServices = useMemo(
    (): Services => ({ ...services, navigation: { ...navigation, ...navigation.createEntryWriters(page.path) } }),
    [page.path],
  );

  navigation.setShownPath(page.path);
  useLayoutEffect(navigation.listen, []);

  useLayoutEffect(() => {
    if (path === page.path) return;
    let isCurrent = true;
    focusOnLeaving.current = document.activeElement;
    void Promise.all([openPage(path, services.content), loadPageStyles(path)]).then(([next]) => {
      if (!isCurrent) return;
      forget();
      if (move?.isNewEntry) window.scrollTo(0, 0);
      setPage(next);
    });
    return () => {
      isCurrent = false;
    };
  }, [path]);

  // This runs before a screen's own effects, so one with several views can be more specific.
  useLayoutEffect(() => void (document.title = formatDocumentTitle(page.title)), [page]);

  useEffect(() => {
    // The new page is not ready yet, so the old one is still shown.
    if (page.path !== path) return;
    const { fragment } = navigation.currentUrl();
    const isNewScreen = path !== shownPath.current;
    if (isNewScreen) {
      // If the learner has come from a review or from questions to look up a paragraph, remember that in the history entry.
      const cameFrom = /^.practise.(mixed|drills)/.test(shownPath.current)
        ? 'questions'
        : /^.(review|check)/.exec(shownPath.current)?.[1];
      if (move?.isNewEntry && cameFrom && fragment) navigation.setEntryState(CAME_FROM, cameFrom);
      shownPath.current = path;
      setCameFrom(navigation.entryState(CAME_FROM));
    }
    // This runs after the first paint, so a screen whose data loaded quickly may already have moved the focus.
    if (isNewScreen && isFocusTaken(focusOnLeaving.current)) return;
    // Between the entries of one screen, such as those of its footnotes, the browser restores the scroll position.
    if (!isNewScreen && !move?.isNewEntry && !move?.isOtherQuery) {
      return isInClosedDetails(fragment) ? scrollToFragment(fragment) : undefined;
    }
    if (move?.pagePosition) return restorePagePosition(move.pagePosition);
    if (move || fragment) scrollToFragment(fragment);
  }, [page, move]);

  return (
    <Layout cameFrom={cameFrom} tab={page.tab} isFocused={page.screen?.isFocused} updates={navigation.updates}>
      <ServicesContext.Provider key={page.path} value={screenServices}>
        {crash ? <Deferred load={loadErrorScreen} props={{ error: crash }} /> : page.view()}
      </ServicesContext.Provider>
    </Layout>
  );
}
