import { useMemo, useState } from 'preact/hooks';
import type { Marking } from '#content/actions/action-rules.ts';
import { getActionRules } from '#content/actions/actions.ts';
import { applyPictureChange } from '#content/figures/picture-changes.ts';
import type { Lesson, LessonStep } from '#content/lessons/lesson.ts';
import { buildOpeningPicture, listPictureStates } from '#content/lessons/step-pictures.ts';
import type { StepAction, Step } from '#content/lessons/step.ts';
import { PictureView, preparePicture } from '#view/figures/pictures/picture-view.tsx';
import { MAX_IDENTIFIER_CHARACTERS } from '#study/progress/log/log-limits.ts';
import { whenIdle } from '#device/services/device/when-idle.ts';
import type { LessonModel } from '../lesson-model.ts';
import { getStepRecord, type StepRecord } from '../lesson-state.ts';
import { StepFrame, type StepProps } from './step-frame.tsx';
import type { StepVerdictState } from './verdicts.tsx';
import type { AnsweringProps, StepPictures } from './widget.ts';
import { getActionWidget } from './widgets.ts';

/** Fetches what the widget of a step needs and lays out its picture, while the reader is still at the step before it. */
export async function prepareStep(section: Lesson, step: Step): Promise<void> {
  whenIdle(() => preparePicture(statesOf(section, step)));
  if (step.ask) await getActionWidget(step.ask).prepare?.(step.ask);
}

const knownStates = new WeakMap<Step, StepPictures['states']>();

/** Always the same list for one step, because that's how a prepared picture is recognised. */
function statesOf({ steps }: Lesson, step: Step): StepPictures['states'] {
  const first = buildOpeningPicture(steps, step);
  const states = knownStates.get(step) ?? (first ? listPictureStates(first, step) : []);
  knownStates.set(step, states);
  return states;
}

interface StepViewProps extends Pick<StepProps, 'exits'> {
  readonly step: LessonStep;
  readonly model: LessonModel;
}

/** One step, with the widget of its action. */
export function StepView({ step, model, exits }: StepViewProps) {
  const { ask } = step;
  const marking = (ask && getActionRules(ask).marking) ?? undefined;
  const state = model.state.value;
  const record = getStepRecord(state, step.id);
  const work = useMemo(() => workOn(step, marking, record), [step, record]);
  const [turn, setTurn] = useState(0);
  const pictures = usePictures(state.section, step, work);
  const props: StepProps = {
    ...{ step, exits, turn, answer: work.answer, mistake: work.mistake },
    picture: pictures && <PictureView picture={pictures.shown} states={pictures.states} />,
    onAgain: () => model.askAgain(step),
    onShowAnswer: () => {
      setTurn(turn + 1);
      model.keepDraft(step, undefined);
      model.showAnswer(step);
    },
  };
  if (!ask) return <StepFrame {...props} layout="controls" />;
  const onDraft = (draft: unknown): void => model.keepDraft(step, draft === undefined ? draft : marking?.toLog(draft));
  const onAnswer = (given: unknown): void => {
    if (!marking) return;
    // A backup or a sync would refuse a longer answer.
    const choice = marking.toLog(given).slice(0, MAX_IDENTIFIER_CHARACTERS);
    const isRight = marking.isRight(ask, given);
    const hasAnotherTry = !isRight && !marking.hasOneTry?.(ask);
    setTurn(turn + 1);
    if (!hasAnotherTry) onDraft(undefined);
    model.answerStep(step, { choice, isRight }, hasAnotherTry);
  };
  const { View } = getActionWidget(ask);
  return <View {...props} {...work} {...{ ask, pictures, model, onDraft, onAnswer }} />;
}

type Work = Pick<AnsweringProps<unknown>, 'answer' | 'misses' | 'draft'> & Pick<StepVerdictState, 'mistake'>;

/** Even a fresh answer is read from its stored form, so a step looks the same after a reload. */
function workOn({ ask }: Step, marking: Marking<StepAction, unknown> | undefined, record: StepRecord): Work {
  if (!ask || !marking) return { answer: undefined, misses: [], draft: undefined, mistake: undefined };
  const { answer: closing, draft } = record;
  // The log keeps a miss from another device or an earlier version, of which this visit knows nothing else.
  const missed = closing?.isRight === false ? [closing.choice] : (record.misses ?? []);
  const misses = missed.map((choice) => marking.fromLog(choice, false));
  const isMissed = misses.length > 0 && (!closing || closing.isRight === false);
  return {
    misses,
    draft: draft === undefined ? undefined : marking.fromLog(draft, false),
    mistake: isMissed ? marking.mistake(ask, misses.at(-1)) : undefined,
    answer: closing && {
      isRight: closing.isRight,
      given: closing.isRight === null ? marking.solution(ask) : marking.fromLog(closing.choice, closing.isRight),
    },
  };
}

function usePictures(section: Lesson, step: Step, { answer, mistake }: Work): StepPictures | undefined {
  const states = useMemo(() => statesOf(section, step), [step]);
  const [opening] = states;
  if (!opening) return undefined;
  return { opening, states, shown: (answer && states.at(-1)) ?? applyPictureChange(opening, mistake?.change) };
}
