/** Shared logic for the widgets in which the learner taps one answer, or selects several and then submits them. */
import type { StepOption } from '#content/actions/action-rules.ts';
import { findFeedbackOption, type PickedIds } from '#content/actions/options.ts';
import { Prose } from '#view/figures/prose.tsx';
import { toggleOptionId } from '#view/ui/answers/checkbox-list.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import type { StepFrameProps } from './step-frame.tsx';
import type { AnsweringProps } from './widget.ts';

/** The state and handlers for a question's options. The question is closed once it has a final answer. */
export interface OptionPicker {
  /** Submits the option, or toggles it in a multiple-select question. It's `undefined` once the question is closed. */
  readonly onTap: ((id: string) => void) | undefined;
  /**
   * Returns the verdict to show on an option, or `undefined` for none. Correct options are only revealed once the
   * question is closed.
   */
  readonly getVerdict: (option: Pick<StepOption, 'id' | 'isRight'>) => boolean | undefined;
  /** Whether the option is selected. Returns `undefined` except in an open multiple-select question. */
  readonly isSelected: (id: string) => boolean | undefined;
  readonly frameProps: Pick<StepFrameProps, 'confirm' | 'feedbackLead'>;
}

export function createOptionPicker(
  options: readonly StepOption[],
  isMultiSelect: boolean,
  answeringProps: AnsweringProps<PickedIds>,
): OptionPicker {
  const { answer, misses, draft = [], onDraft, onAnswer } = answeringProps;
  const lastMiss = misses.at(-1);
  const feedbackOption = lastMiss && findFeedbackOption(options, lastMiss, isMultiSelect);
  // With multiple selection, only the option being explained is shown as wrong, and only while it's selected. The
  // learner has to judge the rest.
  const isShownAsWrong = (id: string): boolean =>
    isMultiSelect ? id === feedbackOption?.id && (answer?.given ?? draft).includes(id) : misses.flat().includes(id);
  const tap = (id: string): void => (isMultiSelect ? onDraft(toggleOptionId(draft, id)) : onAnswer([id]));
  return {
    onTap: answer ? undefined : tap,
    getVerdict: ({ id, isRight }) => {
      if (isRight) return answer ? true : undefined;
      return isShownAsWrong(id) ? false : undefined;
    },
    isSelected: (id) => (isMultiSelect && !answer ? draft.includes(id) : undefined),
    frameProps: {
      feedbackLead: isMultiSelect && lastMiss && feedbackOption && (
        <Prose text={buildFeedbackLead(options, lastMiss, feedbackOption)} />
      ),
      confirm: isMultiSelect && (
        <Button variant="go" isDisabled={draft.length === 0} onClick={() => onAnswer(draft)}>
          Submit
        </Button>
      ),
    },
  };
}

/**
 * Returns the opening of the feedback, which names a wrong option that was selected or a correct one that was missed.
 */
function buildFeedbackLead(options: readonly StepOption[], pickedIds: PickedIds, feedbackOption: StepOption): string {
  if (!feedbackOption.isRight) return `You selected “${feedbackOption.text}”.`;
  const correctOptions = options.filter(({ isRight }) => isRight);
  return `You’ve found ${correctOptions.filter(({ id }) => pickedIds.includes(id)).length} of ${correctOptions.length}. About “${feedbackOption.text}”:`;
}
