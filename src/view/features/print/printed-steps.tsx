/** Renders all of a section's steps and their answers as continuous text, for print and for the one-page view. */
import { Fragment, type ComponentChildren } from 'preact';
import { useId } from 'preact/hooks';
import type { ModuleContent, RecordSummary } from '#content/compiled.ts';
import type { Figure, Run } from '#content/figures/figure.ts';
import type { Lesson, LessonStep } from '#content/lessons/lesson.ts';
import type { Block, ScreenBlock } from '#content/lessons/section.ts';
import { ProseBlock } from '#view/features/reading/prose-block.tsx';
import { StepAsProse } from '#view/features/reading/step-as-prose.tsx';
import { Prose } from '#view/figures/prose.tsx';
import { formatSeenOnWithDate } from '#view/figures/transcript/seen-on.ts';
import { Banner } from '#view/ui/drawing/banner.tsx';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { RunDiagram } from '#view/figures/run-player/run-diagram.tsx';
import styles from './printed-reading.module.css';

interface PrintedStepsProps {
  readonly section: Lesson;
  readonly content: Pick<ModuleContent, 'records' | 'questions'>;
  readonly heading: 'h2' | 'h3';
  /**
   * Renders extra content on screen below each step that has no `page`. Passing it also gives those steps anchor IDs. A
   * printed copy on the same page leaves it out, and so doesn't duplicate the IDs.
   */
  readonly renderBelowStep?: (block: Block) => ComponentChildren;
}

/**
 * Renders the main steps, and then the optional ones under "Go deeper". A step with a `page` was written as part of an
 * article, so it's rendered as that article's blocks.
 */
export function PrintedSteps({
  section,
  content: { records, questions },
  heading: Heading,
  renderBelowStep,
}: PrintedStepsProps) {
  const { steps, mainSteps: mainStepCount, extraTitle: extraStepsTitle, summary } = section;
  const hasAnchorId = renderBelowStep !== undefined;
  const renderBlock = (block: ScreenBlock) => <PrintedBlock key={block.id} {...{ block, records }} />;
  const renderStep = (step: LessonStep) =>
    step.page ? (
      <section key={step.id} class="stack loose">
        <Heading class="subhead">{step.page.title}</Heading>
        {step.drawing && (
          <div class={styles.drawing}>
            <Banner>
              <DrawingView drawing={step.drawing} />
            </Banner>
          </div>
        )}
        {step.page.blocks.map(renderBlock)}
        {step.page.atWork && (
          <p>
            <b>At work</b>
          </p>
        )}
        {step.page.atWork?.map(renderBlock)}
      </section>
    ) : (
      <Fragment key={step.id}>
        {step.question && <Heading class="subhead">{questions.find(({ id }) => id === step.question)?.text}</Heading>}
        <StepAsProse {...{ steps, step, records, hasAnchorId }} />
        {renderBelowStep?.({ ...step, kind: 'step' })}
      </Fragment>
    );
  return (
    <>
      {summary && <Heading class="subhead">Steps</Heading>}
      {steps.slice(0, mainStepCount).map(renderStep)}
      {extraStepsTitle && <Heading class="subhead">Go deeper: {extraStepsTitle}</Heading>}
      {steps.slice(mainStepCount).map(renderStep)}
    </>
  );
}

interface PrintedBlockProps {
  readonly block: ScreenBlock;
  readonly records: ModuleContent['records'];
}

/** Renders a block of an article. Interactive blocks are replaced with a static version. */
export function PrintedBlock({ block, records }: PrintedBlockProps) {
  switch (block.kind) {
    case 'figure':
      return <PrintedFigure figure={block} />;
    case 'models':
      return (
        <dl class={`stack ${styles.models}`}>
          {block.models.map(({ id, name, meaning }) => (
            <div key={id}>
              <dt>{name}</dt>
              <Prose as="dd" text={meaning} />
            </div>
          ))}
        </dl>
      );
    case 'hash-ring':
      return (
        <p>
          <b>{block.title}</b> You can only try this figure on a screen.
        </p>
      );
    case 'own-words':
      return (
        <div class={styles.guess}>
          <p>
            <b>In your own words.</b> <Prose text={block.prompt} />
          </p>
          <p>A good answer makes these points:</p>
          <ul>
            {block.points.map(({ id, text }) => (
              <Prose as="li" key={id} text={text} />
            ))}
          </ul>
        </div>
      );
    case 'record':
      return <PrintedRecord record={records.find(({ id }) => id === block.id)} />;
    default:
      return <ProseBlock block={block} heading="h4" hasAnchorId={false} records={records} />;
  }
}

/**
 * Prints only the title of a recording from real servers, because its transcript is long and can be printed from its
 * own page.
 */
const PrintedRecord = ({ record }: { readonly record: RecordSummary | undefined }) =>
  record && (
    <p>
      <b>{formatSeenOnWithDate(record)}:</b> {record.title}
    </p>
  );

/** A figure for print: the complete diagram, with the same steps as text beside it. Its second run, if any, follows. */
function PrintedFigure({ figure }: { readonly figure: Figure }) {
  const { title, prediction, again: secondRun, outcome } = figure;
  const titleId = useId();
  return (
    <figure class={styles.figure} aria-labelledby={titleId}>
      <figcaption id={titleId}>{title}</figcaption>
      <Prose as="p" text={prediction.prompt} />
      <PrintedRun run={figure} title={title} />
      {secondRun && (
        <>
          <p class={styles.again}>Then: {secondRun.title}</p>
          <PrintedRun run={secondRun} title={secondRun.title} />
        </>
      )}
      <Prose as="p" class="read" text={outcome} />
    </figure>
  );
}

/** A run is the sequence of events that a figure plays. This shows it as a diagram and as a numbered list. */
function PrintedRun({ run, title }: { readonly run: Run; readonly title: string }) {
  return (
    <div class={styles.run}>
      <div class={styles.picture}>
        <RunDiagram run={run} title={title} />
      </div>
      <ol class={styles.steps} aria-label={`Steps in: ${title}`}>
        {run.events.map(({ text }) => (
          <Prose as="li" text={text} />
        ))}
      </ol>
    </div>
  );
}
