import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { parseFindingQuery, resolveFinding, designConfigPath } from '#optional/design/rules/paths.ts';
import { parseConfigFragment } from '#optional/design/rules/config-link.ts';
import { PageHeader } from '#view/features/page/page-header.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import styles from '#view/features/page/board-page.module.css';
import { useUrlSync } from '#view/features/page/use-url-sync.ts';
import { href, type UrlParts } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { StudyFrame } from '#view/ui/layout/study-frame.tsx';
import { InvalidLinkNotice } from './invalid-link-notice.tsx';
import { loadDesign, type LoadedDesign } from './load-design.ts';
import { SEARCH_FAILED_MESSAGE, useDesignReport } from './use-design-report.ts';
import { createDesignVisit } from './design-visit.ts';
import { FindingRun } from './finding-run.tsx';

export const designRunScreen: Screen<LoadedDesign> = {
  isFocused: true,
  load: ({ model = '' }, content) => loadDesign(model, content),
  title: ({ page }) => `A run of ${page.title} · Test your design`,
  View: DesignRunView,
};

/**
 * Shows the run of one finding. The URL only contains the configuration and the question, so the search runs again
 * unless its results are still cached.
 */
function DesignRunView({ data: design }: { readonly data: LoadedDesign }) {
  const { model, page } = design;
  const url = useRunUrl();
  const findingRef = url && parseFindingQuery(url.query);
  const parsedConfig = useMemo(() => (url?.fragment ? parseConfigFragment(model, url.fragment) : null), [url]);
  // Without a valid configuration in the URL, fall back to the model's defaults.
  const setUp = parsedConfig?.ok ? parsedConfig.value : createDesignVisit(model).setUp;
  const linkError = parsedConfig?.ok === false ? parsedConfig.error : null;
  const report = useDesignReport(findingRef && linkError === null ? setUp : null, page.advice);
  const question = model.questions.find(({ id }) => id === findingRef?.question);
  const answer = report.answers?.answers.find((candidate) => candidate.question.id === findingRef?.question);
  const finding = findingRef && answer && resolveFinding(answer, findingRef);
  const errorMessage =
    linkError ?? (report.answers && !finding ? 'The search found no such run for this configuration.' : null);
  const verdictPath = findingRef && linkError === null ? designConfigPath(model, setUp) : `/design/${model.id}/`;
  const header = (
    <PageHeader title={question?.text ?? page.title} back={{ path: verdictPath, name: 'Back to the verdict' }} />
  );
  return (
    <StudyFrame class={styles.page} hue={page.hue} header={header}>
      {errorMessage !== null && (
        <InvalidLinkNotice reason={errorMessage}>
          <Button href={href(verdictPath)}>Open the model</Button>
        </InvalidLinkNotice>
      )}
      {errorMessage === null && !finding && (
        <p class="quiet">{report.hasFailed ? SEARCH_FAILED_MESSAGE : 'Searching…'}</p>
      )}
      {errorMessage === null && finding && (
        <FindingRun
          key={verdictPath + url?.query}
          {...{ design, setUp, report, answer, finding }}
          findingId={findingRef}
        />
      )}
    </StudyFrame>
  );
}

/**
 * Returns the current URL, or `null` until it has been read, which a prerendered page can't do. The fragment holds the
 * configuration, so it's restored if a link to an element, such as "skip to content", replaces it.
 */
function useRunUrl(): UrlParts | null {
  const { navigation } = useServices();
  const [url, setUrl] = useState<UrlParts | null>(null);
  useLayoutEffect(() => setUrl(navigation.currentUrl()), []);
  useUrlSync({
    onChange: (nextUrl) => {
      if (document.getElementById(nextUrl.fragment)) navigation.rewriteUrl({ fragment: url?.fragment });
      else setUrl(nextUrl);
    },
  });
  return url;
}
