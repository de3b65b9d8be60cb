/** A section's summary as a standalone page, which a learner can send to a colleague. */
import type { ComponentChildren } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { isArticle, type Lesson } from '#content/lessons/lesson.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { omitPointsRepeatingCard, getSummaryTexts } from '#content/lessons/summary.ts';
import { PageHeader } from '#view/features/page/page-header.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import { ShareDialog } from '#view/features/page/share-dialog.tsx';
import { listCitedSources } from '#view/features/reading/cited-sources.ts';
import { ReferencesProvider } from '#view/features/reading/references-provider.tsx';
import { SectionRecap } from '#view/features/reading/section-recap.tsx';
import { Prose } from '#view/figures/prose.tsx';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { StudyFrame } from '#view/ui/layout/study-frame.tsx';
import { SourceList } from '#view/ui/text/source-list.tsx';
import endStyles from './lesson-end.module.css';
import {
  listEndingConcepts,
  loadLesson,
  ONE_PAGE_ID,
  getLessonPath,
  getSummaryPath,
  type LessonData,
} from './lesson-positions.ts';
import styles from './lesson-screen.module.css';

export const summaryScreen: Screen<LessonData> = {
  isFocused: true,
  load: loadLesson,
  title: ({ section }) => `${section.title}: summary`,
  description: ({ section }) => markupToPlainText(section.takeaway ?? section.title),
  View: ({ data: { content, section } }) => (
    <StudyFrame
      class={styles.lesson}
      hue={content.module.hue}
      header={
        <PageHeader
          isHeading={false}
          title={section.title}
          back={{ path: `/learn/${content.module.id}/`, name: content.module.title }}
          end={<ShareSummaryButton section={section} />}
        />
      }
    >
      <LessonSummary content={content} section={section} />
      <StudyFooter
        secondary={
          !isArticle(section) && (
            <FooterAction href={href(`${getLessonPath(section)}#${ONE_PAGE_ID}`)}>Read as one page</FooterAction>
          )
        }
      >
        <Button variant="go" href={href(getLessonPath(section))}>
          Open the section
        </Button>
      </StudyFooter>
    </StudyFrame>
  ),
};

interface LessonSummaryProps extends LessonData {
  /** The concept cards, which are shown instead of the diagram. */
  readonly conceptCards?: ComponentChildren;
  /** The takeaway's questions or the concept's puzzle. It goes above the summary's points, so that it's in view. */
  readonly practice?: ComponentChildren;
  readonly children?: ComponentChildren;
}

/** Renders a section's summary. A section without one shows its drawing and its takeaway instead. */
export function LessonSummary({ content, section, conceptCards, practice, children }: LessonSummaryProps) {
  const conceptSummaries = conceptCards ? listEndingConcepts({ content, section }).map(({ summary }) => summary) : [];
  // If there are concept cards, the first one has the page's `h1`.
  const Heading = conceptCards ? 'h2' : 'h1';
  const hasConceptCard = conceptSummaries.length > 0;
  const summaryTexts =
    hasConceptCard && section.summary
      ? omitPointsRepeatingCard(section.summary)
      : [section.takeaway, getSummaryTexts(section)];
  const sources = useMemo(() => listCitedSources([conceptSummaries, summaryTexts], content.sources), []);
  // `SectionRecap` places this content itself. Without a summary, it goes at the end of the article.
  const trailingContent = (
    <div class={`stack ${endStyles.below}`}>
      {!section.summary && practice}
      {children}
      {sources.length > 0 && <SourceList sources={sources} />}
    </div>
  );
  return (
    <ReferencesProvider sources={sources} meanings={content.meanings}>
      <article class={`stack loose ${endStyles.summary}`} data-beside data-summary>
        {section.summary ? (
          <SectionRecap
            section={section}
            heading={Heading}
            {...{ card: conceptCards, isTakeawayOnCard: hasConceptCard, below: trailingContent }}
          >
            {practice}
          </SectionRecap>
        ) : (
          <div class={endStyles.plain}>
            <div
              class={conceptCards ? `stack ${endStyles.cards}` : endStyles.picture}
              data-diagram={conceptCards ? 'card' : section.drawing && 'picture'}
            >
              {conceptCards ?? <DrawingView drawing={section.drawing} />}
            </div>
            <Heading>{section.takeaway ? <Prose text={section.takeaway} /> : section.title}</Heading>
          </div>
        )}
        {!section.summary && trailingContent}
      </article>
    </ReferencesProvider>
  );
}

export function ShareSummaryButton({ section }: { readonly section: Lesson }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button variant="quiet" onClick={() => setOpen(true)}>
        Share
      </Button>
      <span class={styles.share}>
        <ShareDialog
          heading="Send this to a colleague"
          path={getSummaryPath(section)}
          title={section.title}
          isOpen={isOpen}
          onClose={() => setOpen(false)}
        >
          The link opens this summary, with a link to the section. Your answers aren’t included, and no account is
          needed.
        </ShareDialog>
      </span>
    </>
  );
}
