import { useMemo, useState } from 'preact/hooks';
import type { Marking } from '#content/actions/action-rules.ts';
import { getActionRules } from '#content/actions/actions.ts';
import { applyPictureChange } from '#content/figures/picture-changes.ts';
import type { Lesson, LessonStep } from '#content/lessons/lesson.ts';
import { buildOpeningPicture, listPictureStates } from '#content/lessons/step-pictures.ts';
import type { StepAction, Step } from '#content/lessons/step.ts';
import { PictureView, preparePicture } from '#view/figures/pictures/picture-view.tsx';
import { MAX_IDENTIFIER_CHARACTERS } from '#study/progress/log/log-limits.ts';
import { whenIdle } from '#device/services/browser/when-idle.ts';
import type { LessonModel } from '../lesson-model.ts';
import { getStepRecord, type StepRecord } from '../lesson-state.ts';
import { StepFrame, type StepProps } from './step-frame.tsx';
import type { StepVerdictState } from './step-feedback.ts';
import type { AnsweringProps, StepPictures } from './widget.ts';
import { getActionWidget } from './widgets.ts';

/** Preloads a step's widget and lays out its diagram, while the learner is still on the previous step. */
export async function prepareStep(section: Lesson, step: Step): Promise<void> {
  whenIdle(() => preparePicture(getPictureStates(section, step)));
  if (step.ask) await getActionWidget(step.ask).prepare?.(step.ask);
}

const pictureStatesCache = new WeakMap<Step, StepPictures['states']>();

/** Always returns the same array for a step, because `preparePicture` caches its layout by the array's identity. */
function getPictureStates({ steps }: Lesson, step: Step): StepPictures['states'] {
  const openingPicture = buildOpeningPicture(steps, step);
  const states = pictureStatesCache.get(step) ?? (openingPicture ? listPictureStates(openingPicture, step) : []);
  pictureStatesCache.set(step, states);
  return states;
}

interface StepViewProps extends Pick<StepProps, 'navigation'> {
  readonly step: LessonStep;
  readonly model: LessonModel;
}

/** Renders one step, using the widget for its action. */
export function StepView({ step, model, navigation }: StepViewProps) {
  const { ask } = step;
  // The rules for grading and serialising answers. They're missing if the step has no question or doesn't grade it.
  const marking = (ask && getActionRules(ask).marking) ?? undefined;
  const state = model.state.value;
  const record = getStepRecord(state, step.id);
  const answerState = useMemo(() => buildAnswerState(step, marking, record), [step, record]);
  const [submissionCount, setSubmissionCount] = useState(0);
  const pictures = usePictures(state.section, step, answerState);
  const props: StepProps = {
    ...{ step, navigation, submissionCount, answer: answerState.answer, mistake: answerState.mistake },
    picture: pictures && <PictureView picture={pictures.current} states={pictures.states} />,
    onAskAgain: () => model.askAgain(step),
    onShowAnswer: () => {
      setSubmissionCount(submissionCount + 1);
      model.saveDraft(step, undefined);
      model.showAnswer(step);
    },
  };
  if (!ask) return <StepFrame {...props} layout="controls" />;
  const onDraft = (draft: unknown): void => model.saveDraft(step, draft === undefined ? draft : marking?.toLog(draft));
  const onAnswer = (answer: unknown): void => {
    if (!marking) return;
    // Truncate the answer, because backup and sync validation would reject a longer one.
    const choice = marking.toLog(answer).slice(0, MAX_IDENTIFIER_CHARACTERS);
    const isRight = marking.isRight(ask, answer);
    const hasAnotherTry = !isRight && !marking.hasOneTry?.(ask);
    setSubmissionCount(submissionCount + 1);
    if (!hasAnotherTry) onDraft(undefined);
    model.answerStep(step, { choice, isRight }, hasAnotherTry);
  };
  const { View } = getActionWidget(ask);
  return <View {...props} {...answerState} {...{ ask, pictures, model, onDraft, onAnswer }} />;
}

type AnswerState = Pick<AnsweringProps<unknown>, 'answer' | 'misses' | 'draft'> & Pick<StepVerdictState, 'mistake'>;

/**
 * Parses a step's record for its widget. Even a new answer is parsed from its serialised form, so that the step looks
 * the same after a reload.
 */
function buildAnswerState(
  { ask }: Step,
  marking: Marking<StepAction, unknown> | undefined,
  record: StepRecord,
): AnswerState {
  if (!ask || !marking) return { answer: undefined, misses: [], draft: undefined, mistake: undefined };
  const { answer: finalAnswer, draft } = record;
  // If a miss closed the question, use the final answer, because `record.misses` doesn't include misses from another
  // device or a discarded visit.
  const missedChoices = finalAnswer?.isRight === false ? [finalAnswer.choice] : (record.misses ?? []);
  // The second argument of `fromLog` says whether the answer was correct.
  const misses = missedChoices.map((choice) => marking.fromLog(choice, false));
  const shouldShowMistake = misses.length > 0 && (!finalAnswer || finalAnswer.isRight === false);
  return {
    misses,
    draft: draft === undefined ? undefined : marking.fromLog(draft, false),
    mistake: shouldShowMistake ? marking.mistake(ask, misses.at(-1)) : undefined,
    answer: finalAnswer && {
      isRight: finalAnswer.isRight,
      given:
        finalAnswer.isRight === null ? marking.solution(ask) : marking.fromLog(finalAnswer.choice, finalAnswer.isRight),
    },
  };
}

/** Returns the step's diagrams, or `undefined` if it has none. The last of `states` illustrates the correct answer. */
function usePictures(section: Lesson, step: Step, { answer, mistake }: AnswerState): StepPictures | undefined {
  const states = useMemo(() => getPictureStates(section, step), [step]);
  const [opening] = states;
  if (!opening) return undefined;
  return { opening, states, current: (answer && states.at(-1)) ?? applyPictureChange(opening, mistake?.change) };
}
