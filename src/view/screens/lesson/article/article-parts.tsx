/** The parts of an article: its opening question, the module's case study, and the text under each heading. */
import { Fragment, type VNode } from 'preact';
import { getActionRules } from '#content/actions/actions.ts';
import { getLessonBlocks, type Lesson, type LessonStep } from '#content/lessons/lesson.ts';
import type { OpeningCase as Case } from '#content/lessons/opening-case.ts';
import type { ScreenBlock } from '#content/lessons/section.ts';
import { CaseStudyText } from '#view/features/reading/case-study-text.tsx';
import { Prose } from '#view/figures/prose.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { Banner } from '#view/ui/drawing/banner.tsx';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import { Bookmark } from '../bookmarks.tsx';
import type { LessonData } from '../lesson-positions.ts';
import type { OnePageProps } from '../one-page.tsx';
import { ArticleBlock } from './article-block.tsx';
import styles from './article.module.css';
import { ArticleQuestion } from './article-question.tsx';

interface StepProps extends OnePageProps {
  readonly step: LessonStep;
}

/** The question at the top of an article. The step's explanation (`why`) is shown with the correct option. */
export function OpeningQuestion({ section, step, model, bookmarks }: StepProps): VNode | null {
  const { id, text, ask, why } = step;
  if (!ask) return null;
  const sourceOptions = getActionRules(ask).marking?.options?.(ask) ?? [];
  const options = sourceOptions.map((option) => (option.isRight ? { ...option, why } : option));
  return (
    <div class={`stack ${styles.part}`} data-lesson-text>
      {renderBanner(step)}
      <div id={id} class="stack loose">
        {text && <Prose as="p" class="read" text={text} />}
        <ArticleQuestion id={id} prompt={ask.prompt} options={options} model={model} />
      </div>
      <Bookmark section={section} block={{ ...step, kind: 'step' }} bookmarks={bookmarks} />
    </div>
  );
}

/**
 * Returns the module's case study if this is the module's first section, because a learner who follows Today never
 * opens the module's page. A case study with `frames` is left out, because it's already one of the article's parts.
 */
export const findOpeningCase = ({ content: { module }, section }: LessonData): Case | undefined =>
  section.id === module.sections[0] && !module.openingCase?.frames ? module.openingCase : undefined;

export function OpeningCaseStudy(data: LessonData): VNode | null {
  const openingCase = findOpeningCase(data);
  if (!openingCase) return null;
  return (
    <Sheet>
      <h2>Case study: {openingCase.title}</h2>
      <CaseStudyText openingCase={openingCase} />
    </Sheet>
  );
}

/** One heading of an article and the blocks under it. Each part is stored as a lesson step that has a `page`. */
export function ArticlePart(props: StepProps & { readonly page: NonNullable<LessonStep['page']> }): VNode {
  const { content, section, step, page, model, bookmarks } = props;
  const recalledCase = page.recallsCase && content.module.openingCase;
  const renderBlock = (block: ScreenBlock): VNode => (
    <Fragment key={block.id}>
      <ArticleBlock {...{ block, content, model }} />
      <Bookmark {...{ section, block, bookmarks }} />
    </Fragment>
  );
  return (
    <section class={`stack ${styles.part}`} data-lesson-text>
      {renderHeading(section, step)}
      {renderBanner(step)}
      {recalledCase && (
        <Disclosure summary={`Case study: ${recalledCase.title}`}>
          <CaseStudyText openingCase={recalledCase} />
        </Disclosure>
      )}
      {page.blocks.map(renderBlock)}
      {page.atWork && (
        <Disclosure
          summary={
            <span>
              At work <span class="quiet">(optional)</span>
            </span>
          }
          isOpen={model.state.value.unfolded.includes(step.id)}
          onToggle={(isOpen) => model.setExpanded(step.id, isOpen)}
        >
          {page.atWork.map(renderBlock)}
        </Disclosure>
      )}
    </section>
  );
}

/**
 * Renders a part's heading, wrapped in a `<div id>` for each removed block that the part replaces, so that old links
 * still work. An ID is left off if an existing block already uses it. `useReadingPosition` finds the heading by
 * `data-heading`.
 */
function renderHeading(section: Lesson, step: LessonStep): VNode {
  const blocks = getLessonBlocks(section);
  const getIdIfUnused = (id: string): string | undefined => (blocks.some((block) => block.id === id) ? undefined : id);
  return (step.replaces ?? []).reduce(
    (heading, id) => <div id={getIdIfUnused(id)}>{heading}</div>,
    <h2 id={getIdIfUnused(step.id)} class="subhead" tabIndex={-1} data-heading={section.steps.indexOf(step)}>
      {step.page?.title}
    </h2>,
  );
}

const renderBanner = ({ drawing }: LessonStep): VNode | undefined =>
  drawing && (
    <Banner>
      <DrawingView drawing={drawing} />
    </Banner>
  );
