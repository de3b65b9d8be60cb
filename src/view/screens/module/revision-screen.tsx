import type { ModuleContent } from '#content/compiled.ts';
import { getSummaryTexts } from '#content/lessons/summary.ts';
import type { Source } from '#content/reference/source.ts';
import { Prose } from '#view/figures/prose.tsx';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { StudyFrame } from '#view/ui/layout/study-frame.tsx';
import { SourceList } from '#view/ui/text/source-list.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import { listCitedSources } from '#view/features/reading/cited-sources.ts';
import { ReferencesProvider } from '#view/features/reading/references-provider.tsx';
import { SectionRecap } from '#view/features/reading/section-recap.tsx';
import styles from './revision-screen.module.css';

interface RevisionData {
  readonly content: ModuleContent;
  readonly sources: readonly Source[];
}

/** The summaries of a module's sections on one page. Viewing it doesn't mark any section as read. */
export const revisionScreen: Screen<RevisionData> = {
  isFocused: true,
  load: async ({ module = '' }, contentService) => {
    const content = await contentService.module(module);
    if (content?.module.status !== 'complete') return undefined;
    const texts = content.sections.map((section) => [section.takeaway, getSummaryTexts(section)]);
    return { content, sources: listCitedSources(texts, content.sources) };
  },
  title: ({ content: { module } }) => `Revision sheet ${module.id}: ${module.title}`,
  View: RevisionView,
};

function RevisionView({ data: { content, sources } }: { readonly data: RevisionData }) {
  const { id, title, hue, checkItemCount } = content.summary;
  return (
    <ReferencesProvider sources={sources} meanings={content.meanings}>
      <StudyFrame
        isLong
        hue={hue}
        header={<PageHeader title={`Revision sheet: ${title}`} back={{ path: `/learn/${id}/`, name: title }} />}
      >
        {content.sections.map((section, index) => (
          <section key={section.id} class={`stack ${styles.section}`} data-beside>
            <h2>
              <LinkRow href={href(`/learn/${id}/${section.id}/`)}>
                {index + 1}. {section.title}
              </LinkRow>
            </h2>
            <SectionRecap section={section} heading="h3" />
            {!section.summary && section.takeaway && <Prose as="p" class="read" text={section.takeaway} />}
          </section>
        ))}
        {sources.length > 0 && (
          <section class={`stack ${styles.section}`}>
            <h2>Sources</h2>
            <SourceList sources={sources} />
          </section>
        )}
        <StudyFooter secondary={<FooterAction onClick={() => print()}>Print</FooterAction>}>
          {checkItemCount > 0 && (
            <Button variant="go" href={href(`/check/${id}/`)}>
              Take the check
            </Button>
          )}
        </StudyFooter>
      </StudyFrame>
    </ReferencesProvider>
  );
}
