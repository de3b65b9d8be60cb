import { useEffect, useRef } from 'preact/hooks';
import { plainText } from '#content/markup.ts';
import { AnsweredOptions } from '#ui/answers/answered-options.tsx';
import { bringIntoView } from '#ui/layout/bring-into-view.ts';
import { announce } from '#ui/layout/live-region.tsx';
import { Prose } from '../prose.tsx';
import css from './run-with-question.module.css';
import { verdictWords } from './verdict-words.ts';

/** The question that the learner answers before seeing the run. */
export interface RunQuestion {
  readonly prompt: string;
  readonly options: readonly { readonly id: string; readonly text: string; readonly why: string }[];
  /** The ids of the options that turn out to be right. */
  readonly right: readonly string[];
  readonly outcome: string;
}

interface RunOutcomeProps {
  readonly question: RunQuestion;
  /** The option that was predicted; `null` if the prediction was skipped. */
  readonly prediction: string | null;
  /**
   * The last step of the run as markup, if the learner has just seen it. In that case, the verdict scrolls into view
   * and is read out.
   */
  readonly seenJustNow: string | undefined;
  readonly onVerdictShown?: (() => void) | undefined;
}

/** Says what the run has shown, and whether the prediction was right. */
export function RunOutcome({ question, prediction, seenJustNow, onVerdictShown }: RunOutcomeProps) {
  const told = useRef<HTMLDivElement>(null);
  const isRight = prediction !== null && question.right.includes(prediction);
  const verdict = verdictWords(isRight);
  useEffect(() => {
    if (seenJustNow === undefined) return;
    // The live region holds one sentence at a time, so the last step is said together with the verdict.
    announce(plainText(prediction === null ? question.outcome : `${seenJustNow} ${verdict} ${question.outcome}`));
    // Scroll no further than necessary, so that the diagram stays in view if there is room for both.
    bringIntoView(told.current, 'nearest');
    onVerdictShown?.();
  }, []);
  return (
    <div class={css.outcome}>
      <div class={css.told} ref={told}>
        {prediction !== null && (
          <p class={css.verdict} data-right={isRight}>
            {verdict}
          </p>
        )}
        <Prose as="p" class="read" text={question.outcome} />
      </div>
      {/* Whoever was right has just seen why, and need not read it once more. */}
      {!isRight && (
        <AnsweredOptions
          options={question.options
            .filter(({ id }) => id === prediction || question.right.includes(id))
            .map(({ id, text, why }) => ({ id, text: <Prose text={text} />, why: <Prose text={why} /> }))}
          chosen={prediction === null ? [] : [prediction]}
          right={question.right}
        />
      )}
    </div>
  );
}
