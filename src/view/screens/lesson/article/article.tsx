/** Renders a prose section as one scrolling page. Its flashcards and wrap-up are the same as for any other section. */
import type { VNode } from 'preact';
import { useMemo, useEffect, useRef } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { listCitedSources } from '#view/features/reading/cited-sources.ts';
import { ReferencesProvider } from '#view/features/reading/references-provider.tsx';
import { Prose } from '#view/figures/prose.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { FooterAction } from '#view/ui/layout/study-footer.tsx';
import { SourceList } from '#view/ui/text/source-list.tsx';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';
import { ONE_PAGE_ID } from '../lesson-positions.ts';
import lessonStyles from '../lesson-screen.module.css';
import { hasLessonEnded } from '../lesson-state.ts';
import type { OnePageProps } from '../one-page.tsx';
import styles from './article.module.css';
import { findOpeningCase, OpeningCaseStudy, OpeningQuestion, ArticlePart } from './article-parts.tsx';
import { useReadingPosition } from './use-reading-position.ts';

export function Article(props: OnePageProps): VNode {
  const { content, section, model, bookmarks } = props;
  const isLoaded = model.state.value.isLoaded && bookmarks.isLoaded;
  useReadingPosition(model, isLoaded);
  const sources = useMemo(() => {
    // List the content in page order, so that the sources are numbered in the order they're cited.
    const citingParts = section.steps.map((step) => [step.page?.recallsCase && content.module.openingCase, step]);
    return listCitedSources([findOpeningCase(props), citingParts, section.takeaway], content.sources);
  }, []);
  return (
    <ReferencesProvider sources={sources} meanings={content.meanings}>
      <article
        class={`prose stack ${lessonStyles.text} ${styles.article}`}
        data-article={isLoaded ? 'loaded' : 'loading'}
      >
        <ReadingProgress />
        <ArticleTitle {...props} />
        {section.steps.map((step) => step.isGuess && <OpeningQuestion key={step.id} {...props} step={step} />)}
        <TableOfContents {...props} />
        <OpeningCaseStudy {...props} />
        {section.steps.map(
          (step) => step.page && <ArticlePart key={step.id} {...props} step={step} page={step.page} />,
        )}
        <ArticleEnding {...props} />
        {sources.length > 0 && (
          <section class={`stack ${styles.sources}`}>
            <h2>Sources</h2>
            <SourceList sources={sources} />
          </section>
        )}
      </article>
    </ReferencesProvider>
  );
}

function ArticleTitle({ content: { summary }, section, model, turnPage }: OnePageProps): VNode {
  // The optional ("deeper") sections follow the required ones.
  const allSections = [...summary.sections, ...summary.deeper];
  const index = allSections.findIndex(({ id }) => id === section.id);
  const requiredCount = summary.sections.length;
  const isDone = hasLessonEnded(model.state.value);
  return (
    <div class={styles.title}>
      <p class="kicker">
        {index < requiredCount ? `Section ${index + 1} of ${requiredCount}` : 'Go deeper'} ·{' '}
        {allSections[index]?.minutes} min
      </p>
      <h1 id={ONE_PAGE_ID} tabIndex={-1}>
        {section.title}
      </h1>
      <FooterAction onClick={() => turnPage(isDone ? model.goToEnd : () => model.markKnown(true))}>
        {isDone ? 'Go to wrap-up' : 'Skip section'}
      </FooterAction>
    </div>
  );
}

function TableOfContents({ section, model }: OnePageProps): VNode {
  const { at: currentPart } = model.state.value;
  return (
    <nav class={styles.contents} aria-label="Contents">
      <p class="kicker" aria-hidden="true">
        Contents
      </p>
      <ol>
        {section.steps.map(
          ({ id, page }, index) =>
            page && (
              <li key={id}>
                <a
                  href={`#${id}`}
                  aria-current={index === currentPart ? 'location' : undefined}
                  onClick={() => model.saveReadingPart(index)}
                >
                  {page.title}
                </a>
              </li>
            ),
        )}
      </ol>
    </nav>
  );
}

/** The key point comes last, because it often answers the opening question. */
function ArticleEnding({ section: { takeaway }, model, turnPage }: OnePageProps): VNode {
  const { isFinished, recalled: gradedRecalls } = model.state.value;
  const remainingCardCount = isFinished ? 0 : model.recallCards.length - gradedRecalls.length;
  return (
    <div class={`stack loose ${styles.ending}`}>
      {takeaway && (
        <section class={`stack tight ${styles.keyPoint}`}>
          <h2 class="kicker">Key point</h2>
          <Prose as="p" text={takeaway} />
        </section>
      )}
      <Button variant="go" onClick={() => turnPage(model.goToCards)}>
        {remainingCardCount > 0 ? `Finish with ${formatCount(remainingCardCount, 'flashcard')}` : 'Continue'}
      </Button>
    </div>
  );
}

/**
 * A progress bar under the header that grows as the reader scrolls. It sets its style directly, so that scrolling
 * doesn't cause a re-render.
 */
function ReadingProgress(): VNode {
  const barRef = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const updateBar = (): void => {
      const scrollablePx = Math.max(1, document.documentElement.scrollHeight - innerHeight);
      barRef.current?.style.setProperty('scale', `${Math.min(1, scrollY / scrollablePx)} 1`);
    };
    updateBar();
    return onWindowEvents({ scroll: updateBar });
  }, []);
  return <div class={styles.progress} ref={barRef} />;
}
