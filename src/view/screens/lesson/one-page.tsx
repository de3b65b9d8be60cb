import { Fragment } from 'preact';
import { useLayoutEffect, useMemo } from 'preact/hooks';
import type { Block } from '#content/lessons/section.ts';
import { SUMMARY_ID, getSummaryTexts } from '#content/lessons/summary.ts';
import { PrintedSteps } from '#view/features/print/printed-steps.tsx';
import { listCitedSources } from '#view/features/reading/cited-sources.ts';
import { ReferencesProvider } from '#view/features/reading/references-provider.tsx';
import { SectionRecap } from '#view/features/reading/section-recap.tsx';
import { Prose } from '#view/figures/prose.tsx';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { moveFocus } from '#view/ui/layout/focus.ts';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';
import { SourceList } from '#view/ui/text/source-list.tsx';
import { Bookmark, type Bookmarks } from './bookmarks.tsx';
import type { LessonData } from './lesson-positions.ts';
import type { LessonModel } from './lesson-model.ts';
import { TextBlock } from './text-block.tsx';
import styles from './lesson-screen.module.css';

export interface OnePageProps extends LessonData {
  readonly model: LessonModel;
  readonly bookmarks: Bookmarks;
  /** Clears the URL fragment and then calls `navigate`. */
  readonly turnPage: (navigate: () => void) => void;
}

/**
 * Shows all of a section's steps and answers as continuous text, for looking things up or for learners who prefer
 * reading.
 */
export function OnePage({ content, section, model, bookmarks, turnPage }: OnePageProps) {
  const { navigation } = useServices();
  const { title, steps, atWork, takeaway, summary } = section;
  const sources = useMemo(() => listCitedSources([getSummaryTexts(section), steps, atWork], content.sources), []);
  useLayoutEffect(() => {
    const lastViewedBlock = document.getElementById(model.state.value.onePageAt ?? '');
    const linkedBlock = document.getElementById(navigation.currentUrl().fragment);
    moveFocus(lastViewedBlock ?? linkedBlock ?? document.querySelector<HTMLElement>('main h1'));
    if (lastViewedBlock) lastViewedBlock.scrollIntoView({ block: 'start' });
    else if (linkedBlock) linkedBlock.scrollIntoView({ block: 'center' });
    else scrollTo(0, 0);
    return onWindowEvents({ scroll: () => model.showOnePage(findTopBlockId()) });
  }, []);
  const renderBookmark = (block: Block) => <Bookmark section={section} block={block} bookmarks={bookmarks} />;
  return (
    <>
      <ReferencesProvider sources={sources} meanings={content.meanings}>
        <article class={`prose stack loose ${styles.text}`}>
          <h1>{title}</h1>
          <SectionRecap section={section} heading="h2" id={SUMMARY_ID} />
          <div class="stack loose" data-lesson-text>
            <PrintedSteps section={section} content={content} heading="h2" renderBelowStep={renderBookmark} />
            {takeaway && !summary && <Prose as="p" class="ask" text={takeaway} />}
            {atWork && <h2 class="subhead">At work</h2>}
            {atWork?.map((block) => (
              <Fragment key={block.id}>
                <TextBlock block={block} content={content} />
                {renderBookmark(block)}
              </Fragment>
            ))}
          </div>
          {sources.length > 0 && <h2 class="subhead">Sources</h2>}
          {sources.length > 0 && <SourceList sources={sources} />}
        </article>
      </ReferencesProvider>
      <StudyFooter
        secondary={<FooterAction onClick={() => turnPage(() => model.showOnePage(null))}>Step by step</FooterAction>}
      >
        <Button variant="go" onClick={() => turnPage(model.goToCards)}>
          {model.state.value.isFinished ? 'Done' : 'Go to flashcards'}
        </Button>
      </StudyFooter>
    </>
  );
}

/** Returns the ID of the last step or paragraph that starts in or above the top quarter of the viewport. */
const findTopBlockId = (): string =>
  [...document.querySelectorAll('[data-lesson-text] :is(p, div, ul, ol)[id]')].findLast(
    (block) => block.getBoundingClientRect().top < innerHeight / 4,
  )?.id ?? '';
