import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { designConfigPath } from '#simulation/design/paths.ts';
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

/** A phone shows either the form or the verdict. A wide screen shows both. */
function DesignView({ design }: { readonly design: LoadedDesign }) {
  const { model, page, sources, meanings } = design;
  const { visit, linkError, isAddressRead, setVisit } = useDesignVisit(model);
  const { setUp, view } = visit;
  const isSplit = useIsSplit();
  // Either part may be in use when the window narrows, so both stay until the learner asks for one.
  const showsBoth = useRef(false);
  showsBoth.current ||= isSplit;
  const refusal = useMemo(() => model.refusal?.(setUp.settings) ?? null, [setUp]);
  const isUsable = linkError === null && refusal === null;
  const report = useDesignReport(isAddressRead && isUsable ? setUp : null, page.advice);
  const { words, result, kicker, cause, details } = panelContent(design, visit, report);
  const path = designConfigPath(model, setUp);
  const hasVerdict = view !== 'first' && (showsBoth.current || (view === 'verdict' && refusal === null));
  const { heading, requestFocus } = useHeading({
    news: refusal ?? (view === 'first' ? null : result && joinSentences(kicker, result)),
    details,
    path: isAddressRead ? path : null,
    hasVerdict,
  });
  const show = (next: DesignVisit): void => {
    showsBoth.current = isSplit;
    setVisit(next);
    requestFocus();
  };
  const hasForm = !hasVerdict || showsBoth.current;
  const headline = headlineOf(refusal, result);
  const share = isUsable && <ShareConfigButton path={path} title={page.title} />;
  const header = <PageHeader title={page.title} back={{ path: '/design/', name: 'All models' }} end={share} />;
  return (
    <ReferencesProvider sources={sources} meanings={meanings}>
      {/* Orca jumps to any `select` that appears, unless it shares a block of text with the focus, which `main` is not. */}
      <StudyFrame isLong role="article" class={styles.design} hue={page.hue} header={header}>
        {linkError === null ? (
          <>
            {hasVerdict && (
              <DesignVerdict
                key="verdict"
                {...{ design, visit, report, words, headline, kicker }}
                cause={refusal ?? cause}
                headingRef={heading}
                onShow={show}
              />
            )}
            {hasForm && (
              <DesignSettingsPanel
                key="settings"
                {...{ design, setUp }}
                headingRef={hasVerdict ? null : heading}
                onChange={(next) => setVisit(editVisitConfig(visit, next))}
              />
            )}
            {view === 'first' && (
              <FaultCountGuess
                model={model}
                settings={setUp.settings}
                onGuess={(guess) => show({ ...visit, view: 'verdict', guess })}
              />
            )}
            {!hasVerdict && isSplit && <InvalidSettingsNotice {...{ refusal, headline }} />}
            {(!hasVerdict || words) && <ModelNotes key="notes" design={design} />}
            {hasVerdict ? (
              <VerdictFooter isDisabled={!words} isSplit={isSplit} onEdit={() => show({ ...visit, view: 'form' })} />
            ) : (
              <DesignFormFooter
                {...{ view, refusal, words, headline, isSplit }}
                onShow={() => show({ ...visit, view: 'verdict' })}
              />
            )}
          </>
        ) : (
          <InvalidLinkNotice reason={linkError}>
            <Button onClick={() => show(createDesignVisit(model))}>Start from the defaults</Button>
          </InvalidLinkNotice>
        )}
      </StudyFrame>
    </ReferencesProvider>
  );
}

const headlineOf = (refusal: string | null, result: string | null): string =>
  refusal === null ? (result ?? 'Searching…') : 'These settings can’t be tested.';

interface PanelContent extends Pick<VerdictPanelProps, 'words' | 'kicker' | 'cause'>, Pick<Announcement, 'details'> {
  /** The headline or the search's failure, or `null` while it's running. */
  readonly result: string | null;
}

function panelContent(design: LoadedDesign, visit: DesignVisit, report: DesignReport): PanelContent {
  const change = visit.tried.at(-1)?.title;
  const kicker = change ? `With the change “${change}”:` : '';
  if (!report.answers) {
    return { words: null, result: report.hasFailed ? SEARCH_FAILED_MESSAGE : null, kicker, cause: '', details: '' };
  }
  const { answers } = report.answers;
  const words = buildVerdictText(design.page, visit.setUp, answers);
  const cause =
    words.tone === 'red' ? describeRelevantSettings(design, visit.setUp.settings, report, words.answer) : '';
  const details = joinSentences(
    cause ?? '',
    formatVerdictDetails(words),
    buildGuessAnnouncement({ model: design.model, visit, answers }),
  );
  return { words, result: words.headline, kicker, cause, details };
}

interface Announcement {
  /** The headline, or why there isn't one. */
  readonly news: string | null;
  /** The rest of the panel, without which the headline would be too reassuring. */
  readonly details: string;
  readonly path: string | null;
  readonly hasVerdict: boolean;
}

/**
 * After `requestFocus`, the heading takes the focus, and the rest of its panel is announced. Otherwise the whole panel is
 * announced when it arrives.
 */
function useHeading({ news, details, path, hasVerdict }: Announcement) {
  const heading = useRef<HTMLHeadingElement>(null);
  const [requests, setRequests] = useState(0);
  const served = useRef(0);
  const hasArrived = useRef(false);
  useLayoutEffect(() => {
    // What is known on arrival is no news, since the learner is coming back to it.
    const isNews = news !== null && hasArrived.current;
    hasArrived.current = path !== null;
    if (served.current === requests) {
      if (isNews) announce(stripBackticks(joinSentences(news, details)));
      return;
    }
    served.current = requests;
    moveFocus(heading.current);
    if (hasVerdict && details) announce(stripBackticks(details));
    window.scrollTo(0, 0);
  }, [requests, news, path]);
  return { heading, requestFocus: (): void => setRequests((count) => count + 1) };
}
