import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { setUpPath } from '#design/paths.ts';
import { PageHeader } from '#features/page/page-header.tsx';
import type { Screen } from '#features/page/screen.ts';
import { References } from '#features/reading/references.tsx';
import { Button } from '#ui/controls/button.tsx';
import { moveFocus } from '#ui/layout/focus.ts';
import { announce } from '#ui/layout/live-region.tsx';
import { useIsWide } from '#ui/layout/use-media.ts';
import { withoutBackticks } from '#ui/text/with-code.tsx';
import styles from './design-screen.module.css';
import { verdictHeadline } from './finding-words.ts';
import { LinkRefusal } from './link-refusal.tsx';
import { loadDesign, type Design } from './load-design.ts';
import { ModelNotes } from './model-notes.tsx';
import { SettingsPart } from './settings-part.tsx';
import { ShareSetUp } from './share-set-up.tsx';
import { SEARCH_FAILED, useDesignReport } from './use-design-report.ts';
import { useVisit } from './use-visit.ts';
import { Verdict } from './verdict.tsx';
import { firstVisit, type Visit } from './visit.ts';

export const designScreen: Screen<Design> = {
  isFocused: true,
  load: ({ model = '' }, content) => loadDesign(model, content),
  title: ({ page }) => `${page.title} · Test your design`,
  View: ({ data }) => <DesignView key={data.model.id} design={data} />,
};

/** A phone shows either the form or the verdict. A wide screen shows both, with the verdict first. */
function DesignView({ design }: { readonly design: Design }) {
  const { model, page, sources, meanings } = design;
  const { visit, linkError, isAddressRead, setVisit } = useVisit(model);
  const { setUp, view } = visit;
  const isWide = useIsWide();
  // Either part may be in use when the window narrows, so both stay until the learner asks for one.
  const showsBoth = useRef(false);
  showsBoth.current ||= isWide;
  const refusal = useMemo(() => model.refusal?.(setUp.settings) ?? null, [setUp]);
  const isUsable = linkError === null && refusal === null;
  const report = useDesignReport(isAddressRead && isUsable ? setUp : null, page.advice);
  const failure = report.hasFailed ? SEARCH_FAILED : null;
  const result = report.answers ? verdictHeadline(page, setUp, report.answers.answers) : failure;
  const path = setUpPath(model, setUp);
  const hasVerdict = view !== 'first' && (showsBoth.current || (view === 'verdict' && refusal === null));
  const news = refusal ?? (view === 'first' ? null : result);
  const { heading, requestFocus } = useHeading(news, isAddressRead ? path : null, hasVerdict && refusal === null);
  const show = (next: Visit): void => {
    showsBoth.current = isWide;
    setVisit(next);
    requestFocus();
  };
  const hasForm = !hasVerdict || showsBoth.current;
  const headline = refusal === null ? (result ?? 'Searching…') : 'There are no answers for these settings.';
  const notes = <ModelNotes design={design} />;
  return (
    <References sources={sources} meanings={meanings}>
      {/* Orca jumps to any `select` that appears, unless it shares a block of text with the focus, which `main` is not. */}
      <article class="page" data-hue="indigo" data-columns>
        <PageHeader
          title={page.title}
          back={{ path: '/design/', name: 'All models' }}
          end={isUsable && <ShareSetUp path={path} title={page.title} />}
        />
        {linkError === null ? (
          <div class={styles.columns}>
            {hasVerdict && (
              <Verdict
                key="verdict"
                {...{ design, visit, report, headline, hasForm }}
                headingRef={heading}
                onShow={show}
              >
                {notes}
              </Verdict>
            )}
            {hasForm && (
              <SettingsPart
                key="settings"
                {...{ design, visit, refusal, headline, hasVerdict }}
                headingRef={hasVerdict ? null : heading}
                onEdit={setVisit}
                onShow={show}
              />
            )}
            {!hasVerdict && notes}
          </div>
        ) : (
          <LinkRefusal reason={linkError}>
            <Button onClick={() => show(firstVisit(model))}>Start from the defaults</Button>
          </LinkRefusal>
        )}
      </article>
    </References>
  );
}

/**
 * After `requestFocus`, the heading takes the focus, so that a screen reader goes on reading there. Otherwise the news
 * about a set-up is announced when it arrives, with the rest of the heading if it stands there.
 */
function useHeading(news: string | null, path: string | null, isInHeading: boolean) {
  const heading = useRef<HTMLHeadingElement>(null);
  const [requests, setRequests] = useState(0);
  const served = useRef(0);
  const hasArrived = useRef(false);
  useLayoutEffect(() => {
    // What is known on arrival is no news, since the learner is coming back to it.
    const isNews = news !== null && hasArrived.current;
    hasArrived.current = path !== null;
    if (served.current === requests) {
      const words = isInHeading ? heading.current?.textContent.trim() : news;
      if (isNews) announce(withoutBackticks(words ?? news));
      return;
    }
    served.current = requests;
    moveFocus(heading.current);
    window.scrollTo(0, 0);
  }, [requests, news, path]);
  return { heading, requestFocus: (): void => setRequests((count) => count + 1) };
}
