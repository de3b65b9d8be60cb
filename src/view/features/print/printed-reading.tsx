/** The text of sections for print. It is complete, shows every figure at the end of its run, and has no buttons. */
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

/** The whole text of one section. */
export const PrintedSection = (props: PrintedSectionProps) => <Reading {...props} heading="h1" subheading="h2" />;

/** Every section of a module, each on a page of its own. */
export function PrintedSections({ content }: Pick<PrintedSectionProps, 'content'>) {
  return (
    <>
      {content.sections.map((section) => (
        <Reading key={section.id} content={content} section={section} heading="h2" subheading="h3" />
      ))}
    </>
  );
}

interface ReadingProps extends PrintedSectionProps {
  readonly heading: 'h1' | 'h2';
  readonly subheading: 'h2' | 'h3';
}

function Reading({ content, section, heading: Heading, subheading: Subheading }: ReadingProps) {
  const { module } = content;
  const sources = listCitedSources([getSummaryTexts(section), section.steps, section.atWork], content.sources);
  return (
    <ReferencesProvider sources={sources}>
      <article class={styles.section} data-hue={module.hue}>
        <p class="kicker">
          {module.id} {module.title} · {placeWords(content.summary, section.id)}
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
        <TakeAlong content={content} section={section} heading={Subheading} />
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
function TakeAlong({
  content: { recallCards },
  section: { recall, ask },
  heading: Heading,
}: PrintedSectionProps & { readonly heading: ReadingProps['subheading'] }) {
  const cards = recallCards.filter(({ id }) => recall.includes(id));
  return (
    <section>
      <Heading>From memory</Heading>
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

/** Where a section is in its module, in words. */
function placeWords({ sections }: ModuleSummary, id: string): string {
  const index = sections.findIndex((section) => section.id === id);
  return index < 0 ? 'Go deeper' : `Section ${index + 1} of ${sections.length}`;
}
