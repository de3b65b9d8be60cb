import { useId, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { findStrongerModels } from '#content/reference/model-order.ts';
import type { ConsistencyModel } from '#content/reference/models.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { AnswerButtons } from '#view/ui/answers/answer-buttons.tsx';
import { formatModelNames, historyToRun } from './model-history.ts';
import styles from './model-map.module.css';
import { Prose } from '../prose.tsx';
import { DiagramWithText } from '#view/figures/player/diagram-with-text.tsx';
import { moveFocus } from '#view/ui/layout/focus.ts';

interface JudgedHistoryProps {
  readonly models: readonly ConsistencyModel[];
  /** The model by which the reader judges the history. */
  readonly model: ConsistencyModel;
  /** The model to which the history belongs, which may be the same one. */
  readonly owner: ConsistencyModel;
  readonly position: { readonly number: number; readonly of: number };
  readonly takesFocus: boolean;
  /** Whether the reader said that the model allows the history, or `undefined` before the answer. */
  readonly answer: boolean | undefined;
  readonly onAnswer: (isAllowed: boolean) => void;
  readonly onAnother: () => void;
}

/** Draws what the clients saw, asks whether a model allows it, and explains the answer. */
export function HistoryQuestion(props: JudgedHistoryProps) {
  const { model, owner, position, takesFocus, answer, onAnswer } = props;
  const heading = useRef<HTMLHeadingElement>(null);
  const run = useMemo(() => historyToRun(owner.history.operations), [owner]);
  useLayoutEffect(() => {
    if (takesFocus) heading.current?.focus();
  }, []);
  const title = position.of > 1 ? `History ${position.number} of ${position.of}` : 'A history';
  const isAsked = answer === undefined;
  const questionId = useId();
  const options = [true, false].map((says) => ({
    id: String(says),
    text: says ? 'Allowed' : 'Forbidden',
    isRight: says === answer ? says !== owner.history.forbiddenBy.includes(model.id) : undefined,
  }));
  return (
    <div class={styles.history}>
      <h3 class={styles.title} ref={heading} tabIndex={-1}>
        {title}
      </h3>
      <p class={styles.note}>Clients are columns, and at first each register holds 0.</p>
      <DiagramWithText run={run} title={title} isOpen={isAsked} isInText>
        {(textSwitch) => <Button variant="quiet" {...textSwitch} />}
      </DiagramWithText>
      <p class="ask" id={questionId}>
        {model.name}: is this history allowed?
      </p>
      <AnswerButtons
        labelledBy={questionId}
        options={options}
        onTap={isAsked ? (id) => onAnswer(id === 'true') : undefined}
      />
      {!isAsked && <Outcome {...props} answer={answer} />}
    </div>
  );
}

interface OutcomeProps extends JudgedHistoryProps {
  readonly answer: boolean;
}

function Outcome({ models, model, owner, position, answer, onAnother }: OutcomeProps) {
  const verdict = useRef<HTMLParagraphElement>(null);
  // The pressed button is disabled, so the verdict gets the focus.
  useLayoutEffect(() => moveFocus(verdict.current, { scrolls: true }), []);
  const isAllowed = !owner.history.forbiddenBy.includes(model.id);
  const stronger = findStrongerModels(models, owner.id);
  const forbidding = models.filter(({ id }) => owner.history.forbiddenBy.includes(id));
  const allowing = models.filter((each) => !forbidding.includes(each));
  return (
    <>
      <p class={styles.verdict} ref={verdict} tabIndex={-1}>
        {answer === isAllowed ? 'Correct' : 'Not quite'}: {model.name} {isAllowed ? 'allows' : 'forbids'} it.
      </p>
      <p class="read">
        {stronger.length > 0 &&
          `${owner.name} allows it, and next above it ${formatModelNames(stronger)} ${stronger.length > 1 ? 'forbid' : 'forbids'} it. `}
        <Prose text={owner.history.why} />
      </p>
      <p class={styles.note}>
        Allowed by {formatModelNames(allowing)}.{' '}
        {forbidding.length > 0 && `Forbidden by ${formatModelNames(forbidding)}. `}The map shows it too.
      </p>
      {position.of > 1 && <Button onClick={onAnother}>Another history</Button>}
    </>
  );
}
