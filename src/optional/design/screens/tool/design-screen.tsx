import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { designConfigPath } from '#optional/design/rules/paths.ts';
import { PageHeader } from '#view/features/page/page-header.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import { ReferencesProvider } from '#view/features/reading/references-provider.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { moveFocus } from '#view/ui/layout/focus.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import { StudyFrame } from '#view/ui/layout/study-frame.tsx';
import { useIsSplit } from '#view/ui/layout/use-media-query.ts';
import { stripBackticks } from '#view/ui/text/text-with-code.tsx';
import { describeRelevantSettings } from './relevant-settings.ts';
import { DesignFormFooter, InvalidSettingsNotice, VerdictFooter } from './design-footer.tsx';
import styles from './design-screen.module.css';
import { joinSentences } from './finding-text.ts';
import { FaultCountGuess, buildGuessAnnouncement } from './fault-count-guess.tsx';
import { InvalidLinkNotice } from './invalid-link-notice.tsx';
import { loadDesign, type LoadedDesign } from './load-design.ts';
import { ModelNotes } from './model-notes.tsx';
import { DesignSettingsPanel } from './settings-panel.tsx';
import { ShareConfigButton } from './share-config.tsx';
import { SEARCH_FAILED_MESSAGE, useDesignReport, type DesignReport } from './use-design-report.ts';
import { useDesignVisit } from './use-design-visit.ts';
import type { VerdictPanelProps } from './verdict-panel.tsx';
import { formatVerdictDetails, buildVerdictText } from './verdict-text.ts';
import { DesignVerdict } from './design-verdict.tsx';
import { editVisitConfig, createDesignVisit, type DesignVisit } from './design-visit.ts';

export const designScreen: Screen<LoadedDesign> = {
  isFocused: true,
  load: ({ model = '' }, content) => loadDesign(model, content),
  title: ({ page }) => `${page.title} · Test your design`,
  View: ({ data }) => <DesignView key={data.model.id} design={data} />,
};

/** The page of one design model. A phone shows either the form or the verdict, and a wide screen shows both. */
function DesignView({ design }: { readonly design: LoadedDesign }) {
  const { model, page, sources, meanings } = design;
  const { visit, linkError, isUrlRead, setVisit } = useDesignVisit(model);
  const { setUp, view } = visit;
  const isSplit = useIsSplit();
  // Once the screen has been wide, keep both the form and the verdict, because either may be in use when the window
  // narrows. `showVisit` resets this.
  const showsBoth = useRef(false);
  showsBoth.current ||= isSplit;
  // Why the model can't assess these settings, or `null` if it can.
  const refusal = useMemo(() => model.refusal?.(setUp.settings) ?? null, [setUp]);
  const isTestable = linkError === null && refusal === null;
  const report = useDesignReport(isUrlRead && isTestable ? setUp : null, page.advice);
  const { verdict, result, kicker, cause, details } = buildPanelContent(design, visit, report);
  const path = designConfigPath(model, setUp);
  // When only one of the two is shown, invalid settings bring up the form instead of the verdict.
  const showsVerdict = view !== 'first' && (showsBoth.current || (view === 'verdict' && refusal === null));
  const { headingRef, requestFocus } = useVerdictAnnouncement({
    message: refusal ?? (view === 'first' ? null : result && joinSentences(kicker, result)),
    details,
    path: isUrlRead ? path : null,
    showsVerdict,
  });
  /** Switches to another visit, and moves the focus to the heading. Edits in the form use `setVisit` instead. */
  const showVisit = (nextVisit: DesignVisit): void => {
    showsBoth.current = isSplit;
    setVisit(nextVisit);
    requestFocus();
  };
  const showsForm = !showsVerdict || showsBoth.current;
  const headline = getHeadline(refusal, result);
  const shareButton = isTestable && <ShareConfigButton path={path} title={page.title} />;
  const header = <PageHeader title={page.title} back={{ path: '/design/', name: 'All models' }} end={shareButton} />;
  return (
    <ReferencesProvider sources={sources} meanings={meanings}>
      {/*
       * The Orca screen reader jumps to any `select` that appears, unless it's in the same block of text as the focus.
       * `main` doesn't count as one, hence the role.
       */}
      <StudyFrame isLong role="article" class={styles.design} hue={page.hue} header={header}>
        {linkError === null ? (
          <>
            {showsVerdict && (
              <DesignVerdict
                key="verdict"
                {...{ design, visit, report, verdict, headline, kicker }}
                cause={refusal ?? cause}
                headingRef={headingRef}
                onShow={showVisit}
              />
            )}
            {showsForm && (
              <DesignSettingsPanel
                key="settings"
                {...{ design, setUp }}
                headingRef={showsVerdict ? null : headingRef}
                onChange={(config) => setVisit(editVisitConfig(visit, config))}
              />
            )}
            {view === 'first' && (
              <FaultCountGuess
                model={model}
                settings={setUp.settings}
                onGuess={(guess) => showVisit({ ...visit, view: 'verdict', guess })}
              />
            )}
            {!showsVerdict && isSplit && <InvalidSettingsNotice {...{ refusal, headline }} />}
            {(!showsVerdict || verdict) && <ModelNotes key="notes" design={design} />}
            {showsVerdict ? (
              <VerdictFooter
                isDisabled={!verdict}
                isSplit={isSplit}
                onEdit={() => showVisit({ ...visit, view: 'form' })}
              />
            ) : (
              <DesignFormFooter
                {...{ view, refusal, verdict, headline, isSplit }}
                onShow={() => showVisit({ ...visit, view: 'verdict' })}
              />
            )}
          </>
        ) : (
          <InvalidLinkNotice reason={linkError}>
            <Button onClick={() => showVisit(createDesignVisit(model))}>Start from the defaults</Button>
          </InvalidLinkNotice>
        )}
      </StudyFrame>
    </ReferencesProvider>
  );
}

const getHeadline = (refusal: string | null, result: string | null): string =>
  refusal === null ? (result ?? 'Searching…') : 'These settings can’t be tested.';

interface PanelContent
  extends Pick<VerdictPanelProps, 'verdict' | 'kicker' | 'cause'>, Pick<VerdictAnnouncement, 'details'> {
  /** The verdict's headline or the search's error message, or `null` while the search is running. */
  readonly result: string | null;
}

function buildPanelContent(design: LoadedDesign, visit: DesignVisit, report: DesignReport): PanelContent {
  const changeTitle = visit.tried.at(-1)?.title;
  const kicker = changeTitle ? `With the change “${changeTitle}”:` : '';
  if (!report.answers) {
    return { verdict: null, result: report.hasFailed ? SEARCH_FAILED_MESSAGE : null, kicker, cause: '', details: '' };
  }
  const { answers } = report.answers;
  const verdict = buildVerdictText(design.page, visit.setUp, answers);
  const cause =
    verdict.tone === 'red' ? describeRelevantSettings(design, visit.setUp.settings, report, verdict.answer) : '';
  const details = joinSentences(
    cause ?? '',
    formatVerdictDetails(verdict),
    buildGuessAnnouncement({ model: design.model, visit, answers }),
  );
  return { verdict, result: verdict.headline, kicker, cause, details };
}

interface VerdictAnnouncement {
  /** The headline, or why there isn't one. `null` if there's nothing to announce. */
  readonly message: string | null;
  /** The rest of the panel's text, without which the headline would be too reassuring. */
  readonly details: string;
  /** The configuration's URL path, or `null` until the URL has been read. */
  readonly path: string | null;
  /** Whether the verdict panel is on screen. */
  readonly showsVerdict: boolean;
}

/**
 * Announces the verdict to screen readers whenever `message` or `path` changes. After `requestFocus`, it instead
 * scrolls to the top, focuses the heading and announces only the rest of the verdict panel.
 */
function useVerdictAnnouncement({ message, details, path, showsVerdict }: VerdictAnnouncement) {
  const headingRef = useRef<HTMLHeadingElement>(null);
  const [focusRequestCount, setFocusRequestCount] = useState(0);
  const handledRequestCount = useRef(0);
  const hasPageOpened = useRef(false);
  useLayoutEffect(() => {
    // Don't announce a result that's already there when the page opens, because the learner is coming back to it.
    const shouldAnnounce = message !== null && hasPageOpened.current;
    hasPageOpened.current = path !== null;
    if (handledRequestCount.current === focusRequestCount) {
      if (shouldAnnounce) announce(stripBackticks(joinSentences(message, details)));
      return;
    }
    handledRequestCount.current = focusRequestCount;
    moveFocus(headingRef.current);
    if (showsVerdict && details) announce(stripBackticks(details));
    window.scrollTo(0, 0);
  }, [focusRequestCount, message, path]);
  return { headingRef, requestFocus: (): void => setFocusRequestCount((count) => count + 1) };
}
