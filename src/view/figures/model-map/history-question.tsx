import { useId, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { findStrongerModels } from '#content/reference/model-order.ts';
import type { ConsistencyModel } from '#content/reference/models.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { AnswerButtons } from '#view/ui/answers/answer-buttons.tsx';
import { formatModelNames, historyToRun } from './model-history.ts';
import styles from './model-map.module.css';
import { Prose } from '../prose.tsx';
import { DiagramWithText } from '#view/figures/run-player/diagram-with-text.tsx';
import { moveFocus } from '#view/ui/layout/focus.ts';

interface HistoryQuestionProps {
  readonly models: readonly ConsistencyModel[];
  /** The model that the learner checks the history against. */
  readonly model: ConsistencyModel;
  /** The model whose example history is shown. It may be the same as `model`. */
  readonly historyOwner: ConsistencyModel;
  /** For example, history 2 of 3. */
  readonly position: { readonly number: number; readonly of: number };
  /** Whether to focus the heading on mount. */
  readonly takesFocus: boolean;
  /** Whether the learner said that the model allows the history, or `undefined` if they haven't answered yet. */
  readonly answer: boolean | undefined;
  readonly onAnswer: (isAllowed: boolean) => void;
  /** Called when the learner presses "Another history". */
  readonly onNextHistory: () => void;
}

/** Draws a history (the clients' requests and responses), asks whether a model allows it, and explains the answer. */
export function HistoryQuestion(props: HistoryQuestionProps) {
  const { model, historyOwner, position, takesFocus, answer, onAnswer } = props;
  const headingRef = useRef<HTMLHeadingElement>(null);
  const run = useMemo(() => historyToRun(historyOwner.history.operations), [historyOwner]);
  useLayoutEffect(() => {
    if (takesFocus) headingRef.current?.focus();
  }, []);
  const title = position.of > 1 ? `History ${position.number} of ${position.of}` : 'A history';
  const isUnanswered = answer === undefined;
  const questionId = useId();
  const options = [true, false].map((isAllowed) => ({
    id: String(isAllowed),
    text: isAllowed ? 'Allowed' : 'Forbidden',
    // Only the chosen option gets a verdict.
    isRight: isAllowed === answer ? isAllowed !== historyOwner.history.forbiddenBy.includes(model.id) : undefined,
  }));
  return (
    <div class={styles.history}>
      <h3 class={styles.title} ref={headingRef} tabIndex={-1}>
        {title}
      </h3>
      <p class={styles.note}>Clients are columns, and at first each register holds 0.</p>
      <DiagramWithText run={run} title={title} isAwaitingPrediction={isUnanswered} isInText>
        {(textToggleProps) => <Button variant="quiet" {...textToggleProps} />}
      </DiagramWithText>
      <p class="ask" id={questionId}>
        {model.name}: is this history allowed?
      </p>
      <AnswerButtons
        labelledBy={questionId}
        options={options}
        onTap={isUnanswered ? (id) => onAnswer(id === 'true') : undefined}
      />
      {!isUnanswered && <Outcome {...props} answer={answer} />}
    </div>
  );
}

interface OutcomeProps extends HistoryQuestionProps {
  readonly answer: boolean;
}

function Outcome({ models, model, historyOwner, position, answer, onNextHistory }: OutcomeProps) {
  const verdictRef = useRef<HTMLParagraphElement>(null);
  // The button that was pressed is now disabled, so move the focus to the verdict.
  useLayoutEffect(() => moveFocus(verdictRef.current, { scrolls: true }), []);
  const isAllowed = !historyOwner.history.forbiddenBy.includes(model.id);
  const strongerModels = findStrongerModels(models, historyOwner.id);
  const forbiddingModels = models.filter(({ id }) => historyOwner.history.forbiddenBy.includes(id));
  const allowingModels = models.filter((candidate) => !forbiddingModels.includes(candidate));
  return (
    <>
      <p class={styles.verdict} ref={verdictRef} tabIndex={-1}>
        {answer === isAllowed ? 'Correct' : 'Not quite'}: {model.name} {isAllowed ? 'allows' : 'forbids'} it.
      </p>
      <p class="read">
        {strongerModels.length > 0 &&
          `${historyOwner.name} allows it, and next above it ${formatModelNames(strongerModels)} ${strongerModels.length > 1 ? 'forbid' : 'forbids'} it. `}
        <Prose text={historyOwner.history.why} />
      </p>
      <p class={styles.note}>
        Allowed by {formatModelNames(allowingModels)}.{' '}
        {forbiddingModels.length > 0 && `Forbidden by ${formatModelNames(forbiddingModels)}. `}The map shows it too.
      </p>
      {position.of > 1 && <Button onClick={onNextHistory}>Another history</Button>}
    </>
  );
}
