import type { ReferencePages } from '#content/compiled.ts';
import type { CoverDrawing } from '#content/figures/drawing.ts';
import type { Source } from '#content/reference/source.ts';
import { buildProtocolLabLink } from '#view/figures/run-player/lab-link.ts';
import { Prose } from '#view/figures/prose.tsx';
import { href } from '#device/services/browser/navigation-service.ts';
import type { Hue } from '#view/ui/styles/hue.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { Banner } from '#view/ui/drawing/banner.tsx';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { RowList } from '#view/features/page/collapsible-row.tsx';
import { SourceList } from '#view/ui/text/source-list.tsx';
import { listCitedSources } from '#view/features/reading/cited-sources.ts';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { ReferencesProvider } from '#view/features/reading/references-provider.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import { ProtocolMessagesSection, ProtocolRulesSection, ProtocolStateSection } from './reference-sections.tsx';
import styles from './reference-screen.module.css';

interface ReferenceData {
  readonly page: ReferencePages['pages'][number];
  /** The other protocols' reference pages. */
  readonly others: ReferencePages['pages'];
  readonly meanings: ReferencePages['meanings'];
  /** The page's sources, in the order they're cited. */
  readonly sources: readonly Source[];
  /** The colour of the module that teaches the protocol. */
  readonly hue: Hue | undefined;
  /** The drawing from the first section that teaches the protocol. */
  readonly drawing: CoverDrawing | undefined;
}

export const referenceScreen: Screen<ReferenceData> = {
  load: async ({ protocol }, content) => {
    const [{ pages, meanings, sources }, { modules }, drawings] = await Promise.all([
      content.reference(),
      content.track(),
      content.drawings(),
    ]);
    const page = pages.find((candidate) => candidate.protocol === protocol);
    return (
      page && {
        page,
        others: pages.filter((candidate) => candidate !== page),
        meanings,
        drawing: drawings[`section:${page.sections[0]}`],
        sources: listCitedSources(page, sources),
        hue: modules.find(({ sections, deeper }) =>
          [...sections, ...deeper].some(({ id }) => page.sections.includes(id)),
        )?.hue,
      }
    );
  },
  title: ({ page }) => `${page.name}: state, messages and rules`,
  View: ReferenceView,
};

function ReferenceView({
  data: { page, others: otherPages, meanings, sources, hue, drawing },
}: {
  readonly data: ReferenceData;
}) {
  const { protocol, name, summary, inLab: labLimitations, places: courseLinks } = page;
  return (
    <ReferencesProvider sources={sources} meanings={meanings}>
      <div class="page prose" data-hue={hue}>
        <PageHeader title="Reference" isHeading={false} back={{ path: '/learn/', name: 'Learn' }} />
        <header class="stack">
          <h1>{name}</h1>
          {drawing && (
            <figure class="stack tight" data-print="no">
              <Banner>
                <DrawingView drawing={drawing} isDecorative />
              </Banner>
              <figcaption class="quiet">{drawing.meaning}</figcaption>
            </figure>
          )}
          <Prose as="p" class="read" text={summary} />
        </header>
        <nav class={styles.contents} aria-label="On this page">
          <a href="#state">State</a>
          <a href="#messages">Messages</a>
          <a href="#rules">Rules</a>
        </nav>
        <div class={styles.columns}>
          <ProtocolStateSection page={page} />
          <ProtocolMessagesSection page={page} />
          <ProtocolRulesSection page={page} />
          <section class={styles.after} data-print="no">
            <h2 class="subhead">Try it</h2>
            <Prose as="p" class="read" text={labLimitations} />
            <RowList>
              <LinkRow href={buildProtocolLabLink(protocol)}>{name} in the lab</LinkRow>
            </RowList>
          </section>
          <section class={styles.after} data-print="no">
            <h2 class="subhead">Where the course explains it</h2>
            <RowList>
              {courseLinks.map(({ path, title }) => (
                <LinkRow key={path} href={href(path)}>
                  {title}
                </LinkRow>
              ))}
            </RowList>
          </section>
          <section class={styles.after}>
            <h2 class="subhead">Sources</h2>
            <SourceList sources={sources} />
            {otherPages.length > 0 && <OtherProtocolLinks pages={otherPages} />}
          </section>
        </div>
      </div>
    </ReferencesProvider>
  );
}

const OtherProtocolLinks = ({ pages }: { readonly pages: ReferencePages['pages'] }) => (
  <>
    <h2 class="subhead">Other protocols</h2>
    <ul class="chips">
      {pages.map(({ protocol, name }) => (
        <li key={protocol}>
          <a href={href(`/reference/${protocol}/`)}>{name}</a>
        </li>
      ))}
    </ul>
  </>
);
