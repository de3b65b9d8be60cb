import type { MistakeFeedback } from '#content/actions/action-rules.ts';
import { describeStepAnswer } from '#content/lessons/step-answers.ts';
import type { Step } from '#content/lessons/step.ts';
import type { QuestionFeedback } from '#view/features/questions/verdicts.tsx';
import { scrollToVerdict } from './keep-in-view.ts';

/** The answer that closed a question. */
export interface FinalStepAnswer<Answer> {
  readonly given: Answer;
  /**
   * `null` if the answer was revealed, in which case `given` is the solution. `false` if a miss closed the question.
   */
  readonly isRight: boolean | null;
}

export interface StepVerdictState {
  readonly step: Step;
  readonly answer: FinalStepAnswer<unknown> | undefined;
  /** The feedback on the latest wrong answer, until the correct answer is found or revealed. */
  readonly mistake: MistakeFeedback | undefined;
  /** How many times the learner has submitted or revealed an answer since the step appeared. */
  readonly submissionCount: number;
}

export const buildStepFeedback = ({ step, answer, mistake, submissionCount }: StepVerdictState): QuestionFeedback => ({
  id: step.id,
  miss: mistake && { why: mistake.why, diagram: mistake.change?.meaning },
  answer: answer &&
    step.ask && {
      isRight: answer.isRight,
      solution: describeStepAnswer(step.ask),
      why: step.why,
      diagram: step.after?.meaning,
    },
  submissionCount,
  scrollToVerdict,
});
