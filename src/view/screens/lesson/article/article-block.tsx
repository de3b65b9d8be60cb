import type { VNode } from 'preact';
import type { Figure } from '#content/figures/figure.ts';
import { getLessonBlocks, type Lesson } from '#content/lessons/lesson.ts';
import { getBlockPrediction } from '#content/lessons/blocks.ts';
import { countRepeatedSteps } from '#content/figures/second-run.ts';
import type { ScreenBlock } from '#content/lessons/section.ts';
import { RunFigure } from '#view/figures/run-player/run-figure.tsx';
import { Prose } from '#view/figures/prose.tsx';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import type { LessonModel } from '../lesson-model.ts';
import type { LessonContent } from '../lesson-positions.ts';
import { getStepRecord } from '../lesson-state.ts';
import { renderFigurePlaceholder, TextBlock } from '../text-block.tsx';
import styles from './article.module.css';
import { ShortcutScope } from './shortcut-scope.tsx';
import { loadHashRing, loadModelMap, loadOwnWords } from './load-figures.ts';
import { ArticleQuestion } from './article-question.tsx';

interface ArticleBlockProps {
  readonly block: ScreenBlock;
  readonly content: LessonContent;
  readonly model: LessonModel;
}

/** Renders one block of an article: a figure, an "in your own words" question or, by default, text. */
export function ArticleBlock({ block, content, model }: ArticleBlockProps): VNode {
  const isAnswered = getStepRecord(model.state.value, block.id).answer !== undefined;
  const renderQuestion = (ending: string): VNode | null => renderPrediction(block, model, ending);
  switch (block.kind) {
    case 'figure':
      return <PredictedFigure figure={block} {...{ isAnswered, renderQuestion }} />;
    case 'hash-ring':
      return (
        <div id={block.id} class={styles.figure}>
          <Deferred load={loadHashRing} props={{ block }} ifMissing={renderFigurePlaceholder('A hash ring')} />
        </div>
      );
    case 'models':
      return (
        <div id={block.id} class={styles.figure}>
          <ShortcutScope>
            <Deferred load={loadModelMap} props={{ block }} />
          </ShortcutScope>
        </div>
      );
    case 'own-words':
      return (
        <ShortcutScope>
          <Deferred load={loadOwnWords} props={{ block, model }} />
        </ShortcutScope>
      );
    default:
      return (
        <TextBlock
          content={withoutShownRecords(content, model.state.value.section)}
          {...{ block, isAnswered, question: renderQuestion }}
        />
      );
  }
}

/**
 * Removes the recorded runs that the article already shows. A paragraph doesn't need to link to those, and the link's
 * title could give away the answer to a question.
 */
function withoutShownRecords(content: LessonContent, section: Lesson): LessonContent {
  const shownIds = getLessonBlocks(section).flatMap(({ kind, id }) => (kind === 'record' ? id : []));
  return { ...content, records: content.records.filter(({ id }) => !shownIds.includes(id)) };
}

/**
 * Renders the block's "what happens next?" question, if it has one. `ending` tells a screen reader how the run ends.
 */
function renderPrediction(block: ScreenBlock, model: LessonModel, ending: string): VNode | null {
  const prediction = getBlockPrediction(block);
  if (!prediction) return null;
  const options = prediction.options.map((option) => ({ ...option, isRight: option.id === prediction.answer }));
  return <ArticleQuestion id={block.id} prompt={prediction.prompt} {...{ options, model, ending }} />;
}

interface PredictedFigureProps {
  readonly figure: Figure;
  readonly isAnswered: boolean;
  /** Renders the prediction question. `ending` tells a screen reader how the run ends. */
  readonly renderQuestion: (ending: string) => VNode | null;
}

/**
 * A diagram of a run (a sequence of events) that pauses until the reader has predicted what happens. The outcome text
 * goes below the second run, if there is one, because it compares the two.
 */
function PredictedFigure({ figure, isAnswered, renderQuestion }: PredictedFigureProps): VNode {
  const { id, title, shownBefore, again: secondRun, outcome } = figure;
  const [firstEnding, secondEnding] = [figure, secondRun].map((run) => run?.events.at(-1)?.text);
  return (
    <div id={id} class={`stack loose ${styles.figure}`}>
      <RunFigure run={figure} title={title} stopsAt={isAnswered ? undefined : shownBefore} />
      {renderQuestion(
        `The diagram now ends with: ${firstEnding}${secondRun ? ` A second run below ends with: ${secondEnding}` : ''}`,
      )}
      {isAnswered && secondRun && (
        <RunFigure
          run={secondRun}
          title={/^Run\b/.test(secondRun.title) ? secondRun.title : `Second run: ${secondRun.title}`}
          replaysFrom={countRepeatedSteps(figure, secondRun)}
        />
      )}
      {isAnswered && <Prose as="p" class="read" text={outcome} />}
    </div>
  );
}
