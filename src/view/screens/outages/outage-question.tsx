import type { VNode } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import type { CompiledOutageMoment, CompiledOutageOption } from '#content/compiled.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { Prose } from '#view/figures/prose.tsx';
import type { AnswerOption } from '#view/ui/answers/option-row.tsx';
import { CollapsibleOptions } from '#view/ui/answers/other-options.tsx';
import { scrollToFeedback } from '#view/ui/answers/scroll-to-feedback.ts';
import { AnswerButtons } from '#view/ui/answers/answer-buttons.tsx';
import { useFocus } from '#view/ui/layout/focus.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import { getDiagramPartName, findOpenEvidence, findOpenOption } from './outage-play.ts';
import styles from './outage-screen.module.css';
import type { OutageModel } from './use-outage.ts';

interface QuestionProps {
  readonly model: OutageModel;
  readonly moment: CompiledOutageMoment;
  readonly question: NonNullable<CompiledOutageMoment['question']>;
}

/** A diagnosis or a choice of remedy. It takes one try, and is never scored. */
export function OutageQuestion({ model, moment, question }: QuestionProps): VNode {
  const answer = model.play.answers[question.id];
  const isAnswered = answer !== undefined;
  const words = useFocus<HTMLDivElement>(!isAnswered && model.focusKey);
  const evidence = findOpenEvidence(model.outage, model.play);
  useLayoutEffect(() => {
    if (isAnswered && evidence) words.current?.scrollIntoView({ block: 'nearest' });
  }, [evidence]);
  const options = question.options.map(({ id, text }) => ({ id, text: markupToPlainText(text) }));
  return (
    <div class={styles.question} data-answered={isAnswered}>
      <div ref={words} class={styles.words} data-asks={!isAnswered}>
        {(!isAnswered || evidence) && <Findings model={model} moment={moment} />}
        <h2 class={styles.prompt}>
          <Prose text={question.prompt} />
        </h2>
      </div>
      {isAnswered ? (
        <Feedback {...{ model, question, answer }} />
      ) : (
        <AnswerButtons options={options} onTap={model.choose} />
      )}
    </div>
  );
}

function Feedback({ model, question, answer }: Omit<QuestionProps, 'moment'> & { readonly answer: string }): VNode {
  const verdict = useFocus<HTMLDivElement>(model.focusKey);
  useLayoutEffect(() => scrollToFeedback(verdict.current?.closest('[data-option]')), []);
  const right = question.options.find(({ isRight }) => isRight);
  const explained = (option: CompiledOutageOption): AnswerOption => ({
    id: option.id,
    text: model.outage.diagram ? <ShowInDiagram {...{ model, option }} /> : markupToPlainText(option.text),
    why:
      option.id === answer ? (
        <div ref={verdict} data-verdict={option === right}>
          <p>
            <span class="hidden-text">{option === right ? 'Correct.' : 'Not quite.'} </span>
            <Prose text={option.why} />
            {right && option !== right && (
              <span class="hidden-text"> The answer is “{markupToPlainText(right.text)}”.</span>
            )}
          </p>
        </div>
      ) : (
        <Prose text={option.why} />
      ),
  });
  return (
    <div role="group" aria-label="Your answer">
      <CollapsibleOptions options={question.options.map(explained)} chosen={[answer]} right={right ? [right.id] : []} />
      {model.outage.diagram && <p class={`quiet ${styles.tip}`}>Tap an option to see it in the diagram.</p>}
    </div>
  );
}

/** Highlights the evidence for or against a diagnosis, or shows what a remedy would do. */
function ShowInDiagram({
  model,
  option,
}: {
  readonly model: OutageModel;
  readonly option: CompiledOutageOption;
}): VNode {
  const show = (): void => {
    model.choose(option.id);
    announce(markupToPlainText(`${option.isRight ? 'This is the answer.' : 'This isn’t the answer.'} ${option.why}`));
  };
  const isShown = option === findOpenOption(model.outage, model.play);
  return (
    <button type="button" class={styles.show} aria-current={isShown || undefined} onClick={show}>
      {markupToPlainText(option.text)}
    </button>
  );
}

/** What the reader has to go on: the evidence that is open, or else the words of the moment. */
function Findings({ model: { outage, play }, moment }: Omit<QuestionProps, 'question'>) {
  const evidence = findOpenEvidence(outage, play);
  const all = moment.question?.evidence ?? [];
  if (evidence) {
    return (
      <div class={styles.note}>
        <p class="kicker">
          You look at {getDiagramPartName(outage, evidence.part)}{' '}
          <span class="quiet">
            {play.seen.length} of {all.length} seen{' '}
          </span>
        </p>
        <Prose as="p" text={evidence.text} />
      </div>
    );
  }
  if (all.length > 0) {
    return (
      <div class={styles.note} data-tone="empty">
        <p>
          Tap the parts of the diagram to see what you would have found there.{' '}
          <span class="hidden-text">Their buttons come before this text. </span>
        </p>
      </div>
    );
  }
  return (
    <>
      {moment.texts.length > 0 && <p class="kicker">Time to decide </p>}
      {moment.time && <span class="hidden-text">{moment.time}. </span>}
      {moment.texts.map((text) => (
        <Prose key={text} as="p" class={styles.told} text={`${text} `} />
      ))}
    </>
  );
}
