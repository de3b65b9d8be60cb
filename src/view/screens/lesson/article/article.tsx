/** A prose section as one scrolling page. Its flashcards and its ending are the same as those of any other section. */
import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { counted } from '#base/plural.ts';
import { citedOrder } from '#view/features/reading/cited-sources.ts';
import { References } from '#view/features/reading/references-provider.tsx';
import { Prose } from '#view/figures/prose.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { FootAction } from '#view/ui/layout/study-footer.tsx';
import { SourceList } from '#view/ui/text/source-list.tsx';
import { ONE_PAGE_ID } from '../lesson-positions.ts';
import styles from '../lesson-screen.module.css';
import { hasEnded } from '../lesson-state.ts';
import type { OnePageProps } from '../one-page.tsx';
import css from './article.module.css';
import { caseOpening, OpeningCase, OpeningQuestion, Part } from './article-parts.tsx';
import { ReadingProgress } from './reading-progress.tsx';
import { useReadingPlace } from './use-reading-position.ts';

export function Article(props: OnePageProps): VNode {
  const { content, section, model, bookmarks } = props;
  const isLoaded = model.state.value.isLoaded && bookmarks.isLoaded;
  useReadingPlace(model, isLoaded);
  const sources = useMemo(() => {
    const parts = section.steps.map((step) => [step.page?.recallsCase && content.module.openingCase, step]);
    return citedOrder([caseOpening(props), parts, section.takeaway], content.sources);
  }, []);
  return (
    <References sources={sources} meanings={content.meanings}>
      <article class={`prose stack ${styles.text} ${css.article}`} data-article={isLoaded ? 'loaded' : 'loading'}>
        <ReadingProgress />
        <Title {...props} />
        {section.steps.map((step) => step.isGuess && <OpeningQuestion key={step.id} {...props} step={step} />)}
        <Contents {...props} />
        <OpeningCase {...props} />
        {section.steps.map((step) => step.page && <Part key={step.id} {...props} step={step} page={step.page} />)}
        <Ending {...props} />
        {sources.length > 0 && (
          <section class={`stack ${css.sources}`}>
            <h2>Sources</h2>
            <SourceList sources={sources} />
          </section>
        )}
      </article>
    </References>
  );
}

function Title({ content: { summary }, section, model, turnPage }: OnePageProps): VNode {
  const all = [...summary.sections, ...summary.deeper];
  const index = all.findIndex(({ id }) => id === section.id);
  const required = summary.sections.length;
  const isDone = hasEnded(model.state.value);
  return (
    <div class={css.title}>
      <p class="kicker">
        {index < required ? `Section ${index + 1} of ${required}` : 'Go deeper'} · {all[index]?.minutes} min
      </p>
      <h1 id={ONE_PAGE_ID} tabIndex={-1}>
        {section.title}
      </h1>
      <FootAction onClick={() => turnPage(isDone ? model.goToEnd : () => model.markKnown(true))}>
        {isDone ? 'Go to wrap-up' : 'Skip section'}
      </FootAction>
    </div>
  );
}

function Contents({ section, model }: OnePageProps): VNode {
  const { at } = model.state.value;
  return (
    <nav class={css.contents} aria-label="Contents">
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
                  aria-current={index === at ? 'location' : undefined}
                  onClick={() => model.readPart(index)}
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
function Ending({ section: { takeaway }, model, turnPage }: OnePageProps): VNode {
  const { isFinished, recalled } = model.state.value;
  const cards = isFinished ? 0 : model.recallCards.length - recalled.length;
  return (
    <div class={`stack loose ${css.ending}`}>
      {takeaway && (
        <section class={`stack tight ${css.keyPoint}`}>
          <h2 class="kicker">Key point</h2>
          <Prose as="p" text={takeaway} />
        </section>
      )}
      <Button variant="go" onClick={() => turnPage(model.goToCards)}>
        {cards > 0 ? `Finish with ${counted(cards, 'flashcard')}` : 'Continue'}
      </Button>
    </div>
  );
}
