/** What the widgets share in which the reader picks one answer with a tap, or marks several and then checks them. */
import type { StepOption } from '#content/actions/action-rules.ts';
import { findFeedbackOption, type PickedIds } from '#content/actions/options.ts';
import { Prose } from '#view/figures/prose.tsx';
import { toggleOptionId } from '#view/ui/answers/checkbox-list.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import type { StepFrameProps } from './step-frame.tsx';
import type { AnsweringProps } from './widget.ts';

export interface OptionPicker {
  /** Absent once the question is closed. */
  readonly onTap: ((id: string) => void) | undefined;
  /** Absent until the option has been judged. */
  readonly isRight: (option: Pick<StepOption, 'id' | 'isRight'>) => boolean | undefined;
  /** Absent unless the reader is marking several options. */
  readonly isMarked: (id: string) => boolean | undefined;
  readonly frameProps: Pick<StepFrameProps, 'confirm' | 'lead'>;
}

export function createOptionPicker(
  options: readonly StepOption[],
  isSeveral: boolean,
  answering: AnsweringProps<PickedIds>,
): OptionPicker {
  const { answer, misses, draft = [], onDraft, onAnswer } = answering;
  const latest = misses.at(-1);
  const blamed = latest && findFeedbackOption(options, latest, isSeveral);
  // Of several marks, only the one whose reason is shown is called wrong, so that the reader still has the rest to judge.
  const isWrong = (id: string): boolean =>
    isSeveral ? id === blamed?.id && (answer?.given ?? draft).includes(id) : misses.flat().includes(id);
  const tap = (id: string): void => (isSeveral ? onDraft(toggleOptionId(draft, id)) : onAnswer([id]));
  return {
    onTap: answer ? undefined : tap,
    isRight: ({ id, isRight }) => {
      if (isRight) return answer ? true : undefined;
      return isWrong(id) ? false : undefined;
    },
    isMarked: (id) => (isSeveral && !answer ? draft.includes(id) : undefined),
    frameProps: {
      lead: isSeveral && latest && blamed && <Prose text={leadOf(options, latest, blamed)} />,
      confirm: isSeveral && (
        <Button variant="go" isDisabled={draft.length === 0} onClick={() => onAnswer(draft)}>
          Submit
        </Button>
      ),
    },
  };
}

function leadOf(options: readonly StepOption[], picked: PickedIds, blamed: StepOption): string {
  if (!blamed.isRight) return `You selected “${blamed.text}”.`;
  const right = options.filter(({ isRight }) => isRight);
  return `You’ve found ${right.filter(({ id }) => picked.includes(id)).length} of ${right.length}. About “${blamed.text}”:`;
}
