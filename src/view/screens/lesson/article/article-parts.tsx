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

export function OpeningQuestion({ section, step, model, bookmarks }: StepProps): VNode | null {
  const { id, text, ask, why } = step;
  if (!ask) return null;
  const written = getActionRules(ask).marking?.options?.(ask) ?? [];
  const options = written.map((option) => (option.isRight ? { ...option, why } : option));
  return (
    <div class={`stack ${styles.part}`} data-lesson-text>
      {bannerOf(step)}
      <div id={id} class="stack loose">
        {text && <Prose as="p" class="read" text={text} />}
        <ArticleQuestion id={id} prompt={ask.prompt} options={options} model={model} />
      </div>
      <Bookmark section={section} block={{ ...step, kind: 'step' }} bookmarks={bookmarks} />
    </div>
  );
}

/** A learner who follows Today never opens the module's page, so its first article tells the case. One in frames is already a part. */
export const findOpeningCase = ({ content: { module }, section }: LessonData): Case | undefined =>
  section.id === module.sections[0] && !module.openingCase?.frames ? module.openingCase : undefined;

export function OpeningCaseStudy(data: LessonData): VNode | null {
  const opening = findOpeningCase(data);
  if (!opening) return null;
  return (
    <Sheet>
      <h2>Case study: {opening.title}</h2>
      <CaseStudyText openingCase={opening} />
    </Sheet>
  );
}

export function ArticlePart(props: StepProps & { readonly page: NonNullable<LessonStep['page']> }): VNode {
  const { content, section, step, page, model, bookmarks } = props;
  const recalled = page.recallsCase && content.module.openingCase;
  const show = (block: ScreenBlock): VNode => (
    <Fragment key={block.id}>
      <ArticleBlock {...{ block, content, model }} />
      <Bookmark {...{ section, block, bookmarks }} />
    </Fragment>
  );
  return (
    <section class={`stack ${styles.part}`} data-lesson-text>
      {headingOf(section, step)}
      {bannerOf(step)}
      {recalled && (
        <Disclosure summary={`Case study: ${recalled.title}`}>
          <CaseStudyText openingCase={recalled} />
        </Disclosure>
      )}
      {page.blocks.map(show)}
      {page.atWork && (
        <Disclosure
          summary={
            <span>
              At work <span class="quiet">(optional)</span>
            </span>
          }
          isOpen={model.state.value.unfolded.includes(step.id)}
          onToggle={(isOpen) => model.unfold(step.id, isOpen)}
        >
          {page.atWork.map(show)}
        </Disclosure>
      )}
    </section>
  );
}

/** The heading is wrapped in an anchor for each removed block that its part replaces. A block with the same ID keeps it. */
function headingOf(section: Lesson, step: LessonStep): VNode {
  const blocks = getLessonBlocks(section);
  const unlessTaken = (id: string): string | undefined => (blocks.some((block) => block.id === id) ? undefined : id);
  return (step.replaces ?? []).reduce(
    (inner, id) => <div id={unlessTaken(id)}>{inner}</div>,
    <h2 id={unlessTaken(step.id)} class="subhead" tabIndex={-1} data-heading={section.steps.indexOf(step)}>
      {step.page?.title}
    </h2>,
  );
}

const bannerOf = ({ drawing }: LessonStep): VNode | undefined =>
  drawing && (
    <Banner>
      <DrawingView drawing={drawing} />
    </Banner>
  );
