import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { findingOfQuery, namedFinding, setUpPath } from '#simulation/design/paths.ts';
import { setUpOfFragment } from '#simulation/design/config-link.ts';
import { PageHeader } from '#view/features/page/page-header.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import layout from '#view/features/page/board-page.module.css';
import { useAddress } from '#view/features/page/use-url-sync.ts';
import { href, type Address } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { StudyFrame } from '#view/ui/layout/study-frame.tsx';
import { LinkRefusal } from './invalid-link-notice.tsx';
import { loadDesign, type Design } from './load-design.ts';
import { SEARCH_FAILED, useDesignReport } from './use-design-report.ts';
import { firstVisit } from './design-visit.ts';
import { WatchedFinding } from './finding-run.tsx';

export const designRunScreen: Screen<Design> = {
  isFocused: true,
  load: ({ model = '' }, content) => loadDesign(model, content),
  title: ({ page }) => `A run of ${page.title} · Test your design`,
  View: DesignRunView,
};

/** The address holds only the set-up and the question, so the run is searched again unless it is still known. */
function DesignRunView({ data: design }: { readonly data: Design }) {
  const { model, page } = design;
  const address = useRunAddress();
  const name = address && findingOfQuery(address.query);
  const linked = useMemo(() => (address?.fragment ? setUpOfFragment(model, address.fragment) : null), [address]);
  const setUp = linked?.ok ? linked.value : firstVisit(model).setUp;
  const linkError = linked?.ok === false ? linked.error : null;
  const report = useDesignReport(name && linkError === null ? setUp : null, page.advice);
  const question = model.questions.find(({ id }) => id === name?.question);
  const answer = report.answers?.answers.find((each) => each.question.id === name?.question);
  const finding = name && answer && namedFinding(answer, name);
  const reason =
    linkError ?? (report.answers && !finding ? 'The search found no such run for this configuration.' : null);
  const answersPath = name && linkError === null ? setUpPath(model, setUp) : `/design/${model.id}/`;
  const header = (
    <PageHeader title={question?.text ?? page.title} back={{ path: answersPath, name: 'Back to the verdict' }} />
  );
  return (
    <StudyFrame class={layout.page} hue={page.hue} header={header}>
      {reason !== null && (
        <LinkRefusal reason={reason}>
          <Button href={href(answersPath)}>Open the model</Button>
        </LinkRefusal>
      )}
      {reason === null && !finding && <p class="quiet">{report.hasFailed ? SEARCH_FAILED : 'Searching…'}</p>}
      {reason === null && finding && (
        <WatchedFinding key={answersPath + address?.query} {...{ design, setUp, report, answer, finding }} id={name} />
      )}
    </StudyFrame>
  );
}

/** `null` until it has been read, which a prerendered page cannot do. The link that skips to the content does not count. */
function useRunAddress(): Address | null {
  const { navigation } = useServices();
  const [address, setAddress] = useState<Address | null>(null);
  useLayoutEffect(() => setAddress(navigation.address()), []);
  useAddress({
    onChange: (next) => {
      if (document.getElementById(next.fragment)) navigation.rewriteAddress({ fragment: address?.fragment });
      else setAddress(next);
    },
  });
  return address;
}
