import { signal } from '@preact/signals';
import { Fragment } from 'preact';
import { useMemo } from 'preact/hooks';
import type { ModuleContent } from '#content/compiled.ts';
import type { LessonStep } from '#content/lesson.ts';
import { isExperiment } from '#content/minutes.ts';
import type { ScreenBlock } from '#content/section.ts';
import { CaseText } from '#features/reading/case-text.tsx';
import { citedOrder } from '#features/reading/cited-order.ts';
import { References } from '#features/reading/references.tsx';
import { PinnedActions, type FigureAction } from '#figures/player/main-action.tsx';
import { Disclosure } from '#ui/controls/disclosure.tsx';
import { Banner } from '#ui/drawing/banner.tsx';
import { DrawingView } from '#ui/drawing/drawing-view.tsx';
import { Sheet } from '#ui/layout/sheet.tsx';
import { useMedia } from '#ui/layout/use-media.ts';
import { SourceList } from '#ui/text/source-list.tsx';
import { AnyBlock } from '../any-block.tsx';
import { Bookmark, type Bookmarks } from '../bookmarks.tsx';
import type { LessonModel } from '../lesson-model.ts';
import styles from '../lesson-screen.module.css';
import { PageFoot, type PageFootProps } from './page-foot.tsx';

/** The windows in which the pinned button also operates a figure. */
const UPRIGHT_PHONE = '(max-width: 899px) and (min-height: 481px)';
const SIDEWAYS_PHONE = '(max-height: 480px) and (min-width: 560px)';

interface PageStepProps extends PageFootProps {
  readonly content: ModuleContent;
  readonly step: LessonStep;
  readonly page: NonNullable<LessonStep['page']>;
  readonly model: LessonModel;
  readonly bookmarks: Bookmarks;
}

/** A step that holds blocks of text. On a laptop, a figure has its own buttons, and otherwise the pinned one operates it. */
export function PageStep(props: PageStepProps) {
  const actions = useMemo(() => signal<readonly FigureAction[]>([]), []);
  const isPhone = [useMedia(UPRIGHT_PHONE), useMedia(SIDEWAYS_PHONE)].includes(true);
  const hasFigure = props.page.blocks.some((block) => isExperiment(block) || block.kind === 'record');
  return (
    <PinnedActions.Provider value={isPhone || !hasFigure ? actions : null}>
      <Page {...props} />
      <PageFoot {...props} />
    </PinnedActions.Provider>
  );
}

/** Everything after a run is hidden until the learner has predicted or skipped it, because it tells how the run ends. */
function Page({ content, step, page, model, bookmarks }: PageStepProps) {
  const { section, unfolded } = model.state.value;
  const owed = model.owed.value;
  const blocks = owed ? page.blocks.slice(0, page.blocks.indexOf(owed) + 1) : page.blocks;
  const folded = owed ? undefined : page.atWork;
  const isUnfolded = unfolded.includes(step.id);
  const { openingCase, sections } = content.module;
  // A learner who follows Today never opens the module's page, so the first text tells the case.
  const isFirst = section.id === sections[0] && step === section.steps.find((each) => each.page);
  const opening = isFirst && !openingCase?.frames ? openingCase : undefined;
  const recalled = page.recallsCase && openingCase;
  // With a new list, every text on the screen would be rendered again.
  const sources = useMemo(
    () => citedOrder([opening, recalled, blocks, isUnfolded && folded], content.sources),
    [step, owed, isUnfolded],
  );
  const show = (block: ScreenBlock) => (
    <Fragment key={block.id}>
      <AnyBlock block={block} records={content.records} model={model} />
      <Bookmark section={section} block={block} bookmarks={bookmarks} />
    </Fragment>
  );
  const atWork = (
    <span>
      At work <span class={`quiet ${styles.optional}`}>(optional)</span>
    </span>
  );
  return (
    <References sources={sources} meanings={content.meanings}>
      <article class="stack loose">
        {opening && (
          <Sheet>
            <h2>Case study: {opening.title}</h2>
            <CaseText openingCase={opening} />
          </Sheet>
        )}
        <h1 key={page.title} class={styles.title} tabIndex={-1}>
          {page.title}
        </h1>
        {step.drawing && (
          <Banner>
            <DrawingView drawing={step.drawing} />
          </Banner>
        )}
        {recalled && (
          <div class={styles.fold}>
            <Disclosure summary={`Case study: ${recalled.title}`}>
              <CaseText openingCase={recalled} />
            </Disclosure>
          </div>
        )}
        <div class="stack loose" data-lesson-text>
          {blocks.map(show)}
          {folded && (
            <div key={step.id} class={styles.fold}>
              <Disclosure summary={atWork} isOpen={isUnfolded} onToggle={(isOpen) => model.unfold(step.id, isOpen)}>
                {isUnfolded && folded.map(show)}
              </Disclosure>
            </div>
          )}
        </div>
        {sources.length > 0 && <SourceList sources={sources} />}
      </article>
    </References>
  );
}
