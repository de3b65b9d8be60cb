import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { parseFindingQuery, resolveFinding, designConfigPath } from '#simulation/design/paths.ts';
import { parseConfigFragment } from '#simulation/design/config-link.ts';
import { PageHeader } from '#view/features/page/page-header.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import layout from '#view/features/page/board-page.module.css';
import { useUrlSync } from '#view/features/page/use-url-sync.ts';
import { href, type UrlParts } from '#device/services/device/navigation-service.ts';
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

/** The address holds only the set-up and the question, so the run is searched again unless it is still known. */
function DesignRunView({ data: design }: { readonly data: LoadedDesign }) {
  const { model, page } = design;
  const address = useRunAddress();
  const name = address && parseFindingQuery(address.query);
  const linked = useMemo(() => (address?.fragment ? parseConfigFragment(model, address.fragment) : null), [address]);
  const setUp = linked?.ok ? linked.value : createDesignVisit(model).setUp;
  const linkError = linked?.ok === false ? linked.error : null;
  const report = useDesignReport(name && linkError === null ? setUp : null, page.advice);
  const question = model.questions.find(({ id }) => id === name?.question);
  const answer = report.answers?.answers.find((each) => each.question.id === name?.question);
  const finding = name && answer && resolveFinding(answer, name);
  const reason =
    linkError ?? (report.answers && !finding ? 'The search found no such run for this configuration.' : null);
  const answersPath = name && linkError === null ? designConfigPath(model, setUp) : `/design/${model.id}/`;
  const header = (
    <PageHeader title={question?.text ?? page.title} back={{ path: answersPath, name: 'Back to the verdict' }} />
  );
  return (
    <StudyFrame class={layout.page} hue={page.hue} header={header}>
      {reason !== null && (
        <InvalidLinkNotice reason={reason}>
          <Button href={href(answersPath)}>Open the model</Button>
        </InvalidLinkNotice>
      )}
      {reason === null && !finding && <p class="quiet">{report.hasFailed ? SEARCH_FAILED_MESSAGE : 'Searching…'}</p>}
      {reason === null && finding && (
        <FindingRun key={answersPath + address?.query} {...{ design, setUp, report, answer, finding }} id={name} />
      )}
    </StudyFrame>
  );
}

/** `null` until it has been read, which a prerendered page cannot do. The link that skips to the content does not count. */
function useRunAddress(): UrlParts | null {
  const { navigation } = useServices();
  const [address, setAddress] = useState<UrlParts | null>(null);
  useLayoutEffect(() => setAddress(navigation.currentUrl()), []);
  useUrlSync({
    onChange: (next) => {
      if (document.getElementById(next.fragment)) navigation.rewriteUrl({ fragment: address?.fragment });
      else setAddress(next);
    },
  });
  return address;
}
