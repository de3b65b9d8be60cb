/**
 * Asks the learner to predict how a run will end, then plays the run and says what it has shown. It does not know
 * whether the answer is saved.
 */
import { useEffect, useId, useRef } from 'preact/hooks';
import { leftOut } from '#base/left-out.ts';
import { bringIntoView } from '#ui/layout/bring-into-view.ts';
import { Button } from '#ui/controls/button.tsx';
import { Deferred } from '#ui/layout/deferred.tsx';
import { OptionList } from '#ui/answers/option-list.tsx';
import { announce } from '#ui/layout/live-region.tsx';
import { plainText } from '#content/markup.ts';
import { MainAction } from './main-action.tsx';
import { Prose } from '../prose.tsx';
import { RunOutcome, type RunQuestion } from './run-outcome.tsx';
import { RunView } from './run-view.tsx';
import css from './run-with-question.module.css';
import { usePicked, type PickedOption } from './use-picked.ts';
import { usePredictedRuns, type PredictedRuns } from './use-predicted-runs.ts';

const loadProofPanel = import.meta.env.WITHOUT_LAB
  ? leftOut
  : async () => (await import('#figures/proof/proof-panel.tsx')).ProofPanel;

const WATCH_SECOND = 'Watch the second run, and then we’ll check your prediction.';

export interface RunWithQuestionProps extends PredictedRuns {
  readonly question: RunQuestion;
  readonly picked?: PickedOption | undefined;
  readonly onPredict: (choice: string, isRight: boolean) => void;
  /** Called when the learner has seen the last run to its end, and with it the verdict. */
  readonly onVerdictShown?: (() => void) | undefined;
}

export function RunWithQuestion(props: RunWithQuestionProps) {
  const { run, again, question } = props;
  const titleId = useId();
  const [chosen, setChosen] = usePicked(props.picked);
  const figure = useRef<HTMLElement>(null);
  const betweenRuns = useRef<HTMLDivElement>(null);
  const runs = usePredictedRuns(props);
  const { phase, shown, committed, isSecond } = runs;
  const isOpen = phase !== 'predicting';

  // The button that starts the run is below the diagram, so the diagram may be out of view.
  useEffect(() => {
    if (runs.isMoved) bringIntoView(figure.current, 'start');
  }, [committed, isSecond]);

  useEffect(() => {
    if (phase !== 'betweenRuns') return;
    bringIntoView(betweenRuns.current, 'nearest');
    announce(`${plainText(run.events.at(-1)?.text ?? '')} ${WATCH_SECOND}`);
  }, [runs.hasFirstEnded]);

  const commit = () => {
    if (chosen === null) return;
    runs.commit(chosen);
    props.onPredict(chosen, question.right.includes(chosen));
  };
  return (
    <figure class={css.figure} ref={figure} aria-labelledby={titleId} data-answered={isOpen}>
      <figcaption id={titleId} class={css.title}>
        {again && isOpen && <span class="quiet">Run {isSecond ? 2 : 1} of 2 · </span>}
        {shown.title}
      </figcaption>
      <RunView
        key={isSecond}
        {...shown}
        isPlayable={isOpen}
        takesFocus={committed !== null || isSecond}
        callerSaysEnd={!runs.isAllShown}
      />
      {phase === 'predicting' && <Predict question={question} chosen={chosen} onChoose={setChosen} onCommit={commit} />}
      {phase === 'playing' && (
        <MainAction
          label="Continue"
          onPress={() => shown.player.seek(shown.run.events.length)}
          onUndo={() => shown.player.seek(shown.player.until)}
        />
      )}
      {phase === 'betweenRuns' && (
        <div class={css.outcome} ref={betweenRuns}>
          <p>{WATCH_SECOND}</p>
          <MainAction label="Play the second run" onPress={runs.playOtherRun} onUndo={runs.backToFirst}>
            <Button variant="go" onClick={runs.playOtherRun}>
              Play the second run
            </Button>
          </MainAction>
        </div>
      )}
      {again && (phase === 'verdict' || isSecond) && (
        <Button variant="quiet" onClick={runs.playOtherRun}>
          {isSecond ? 'Watch the first run again' : 'Play the second run'}
        </Button>
      )}
      {phase === 'verdict' && <Verdict runs={runs} question={question} onVerdictShown={props.onVerdictShown} />}
    </figure>
  );
}

interface VerdictProps {
  readonly runs: ReturnType<typeof usePredictedRuns>;
  readonly question: RunQuestion;
  readonly onVerdictShown: (() => void) | undefined;
}

/** Says whether the prediction was right, and offers the proof if the run comes from a protocol. */
function Verdict({ runs: { shown, prediction, isSeenJustNow, isSecond }, question, onVerdictShown }: VerdictProps) {
  const { events, simulation } = shown.run;
  return (
    <>
      <RunOutcome
        question={question}
        prediction={prediction}
        seenJustNow={isSeenJustNow ? events.at(-1)?.text : undefined}
        onVerdictShown={onVerdictShown}
      />
      {simulation && <Deferred key={isSecond} load={loadProofPanel} props={{ question: simulation }} />}
    </>
  );
}

interface PredictProps {
  readonly question: RunQuestion;
  readonly chosen: string | null;
  readonly onChoose: (option: string) => void;
  readonly onCommit: () => void;
}

/** Asks what will happen next. The button is the main action of the screen. */
export function Predict({ question, chosen, onChoose, onCommit }: PredictProps) {
  return (
    <form
      class={css.predict}
      onSubmit={(event) => {
        event.preventDefault();
        onCommit();
      }}
    >
      <OptionList
        legend={<Prose text={question.prompt} />}
        options={question.options.map((option) => ({ id: option.id, text: <Prose text={option.text} /> }))}
        chosen={chosen}
        onChoose={onChoose}
        hasKeys
      />
      <MainAction label={chosen === null ? 'Pick one' : 'Run it'} onPress={chosen === null ? undefined : onCommit}>
        <Button type="submit" variant="go" isOff={chosen === null}>
          Run it
        </Button>
      </MainAction>
    </form>
  );
}
