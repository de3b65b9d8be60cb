/** The print version of lesson sections: the full text, with every figure in its final state and no buttons. */
import type { ModuleContent, ModuleSummary } from '#content/compiled.ts';
import type { Lesson } from '#content/lessons/lesson.ts';
import { getSummaryTexts } from '#content/lessons/summary.ts';
import { Prose } from '#view/figures/prose.tsx';
import { renderHiddenBlank } from '#view/ui/text/markup.tsx';
import { SourceList } from '#view/ui/text/source-list.tsx';
import { listCitedSources } from '#view/features/reading/cited-sources.ts';
import { PrintedBlock, PrintedSteps } from './printed-steps.tsx';
import styles from './printed-reading.module.css';
import { ReferencesProvider } from '#view/features/reading/references-provider.tsx';
import { SectionRecap } from '#view/features/reading/section-recap.tsx';

interface PrintedSectionProps {
  readonly content: ModuleContent;
  readonly section: Lesson;
}

/** The full text of one section. */
export const PrintedSection = (props: PrintedSectionProps) => (
  <SectionArticle {...props} heading="h1" subheading="h2" />
);

/** Every section of a module, each starting on a new page. */
export function PrintedSections({ content }: Pick<PrintedSectionProps, 'content'>) {
  return (
    <>
      {content.sections.map((section) => (
        <SectionArticle key={section.id} content={content} section={section} heading="h2" subheading="h3" />
      ))}
    </>
  );
}

interface SectionArticleProps extends PrintedSectionProps {
  readonly heading: 'h1' | 'h2';
  readonly subheading: 'h2' | 'h3';
}

function SectionArticle({ content, section, heading: Heading, subheading: Subheading }: SectionArticleProps) {
  const { module } = content;
  const sources = listCitedSources([getSummaryTexts(section), section.steps, section.atWork], content.sources);
  return (
    <ReferencesProvider sources={sources}>
      <article class={styles.section} data-hue={module.hue}>
        <p class="kicker">
          {module.id} {module.title} · {formatSectionPosition(content.summary, section.id)}
        </p>
        <Heading>{section.title}</Heading>
        <SectionRecap section={section} heading={Subheading} />
        <PrintedSteps section={section} content={content} heading={Subheading} />
        {section.atWork && (
          <section>
            <Subheading>At work</Subheading>
            {section.atWork.map((block) => (
              <PrintedBlock key={block.id} block={block} records={content.records} />
            ))}
          </section>
        )}
        {section.takeaway && !section.summary && (
          <p class="read">
            <b>In one sentence.</b> <Prose text={section.takeaway} />
          </p>
        )}
        <ClosingQuestions content={content} section={section} heading={Subheading} />
        {sources.length > 0 && (
          <section>
            <Subheading>Sources</Subheading>
            <SourceList sources={sources} />
          </section>
        )}
      </article>
    </ReferencesProvider>
  );
}

/** The questions at the end of a section: what to recall from memory, and what to ask about a system at work. */
function ClosingQuestions({
  content: { recallCards },
  section: { recall, ask },
  heading: Heading,
}: PrintedSectionProps & { readonly heading: SectionArticleProps['subheading'] }) {
  const cards = recallCards.filter(({ id }) => recall.includes(id));
  return (
    <section>
      <Heading>Flashcards</Heading>
      <ul class={styles.recall}>
        {cards.map(({ id, prompt }) => (
          <Prose as="li" key={id} text={prompt} blank={renderHiddenBlank} />
        ))}
      </ul>
      {ask && <Heading>Ask this about your system</Heading>}
      {ask && <Prose as="p" class="read" text={ask.text} />}
    </section>
  );
}

/** Returns a label such as "Section 2 of 5", or "Go deeper" if the section isn't one of the module's core sections. */
function formatSectionPosition({ sections }: ModuleSummary, id: string): string {
  const index = sections.findIndex((section) => section.id === id);
  return index < 0 ? 'Go deeper' : `Section ${index + 1} of ${sections.length}`;
}
