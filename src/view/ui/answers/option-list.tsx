import type { ComponentChildren, VNode } from 'preact';
import { useId } from 'preact/hooks';
import { createDigitShortcuts, useShortcuts } from '#view/ui/controls/shortcuts.ts';
import rowStyles from './option-row.module.css';
import { type AnswerOption, OptionRow, OptionText } from './option-row.tsx';
import styles from './option.module.css';
import { CollapsibleOptions } from './other-options.tsx';
import { QuestionGroup, type QuestionGroupProps } from './question-group.tsx';

/** The props that single-choice and multiple-choice lists share. */
export interface ChoiceGroupProps extends QuestionGroupProps {
  /** An option's `followUp` is shown inside its row, below the text, until the question is answered. */
  readonly options: readonly (AnswerOption & { readonly followUp?: ComponentChildren })[];
  /** The IDs of the correct options, once the question is answered. Each option then shows its explanation. */
  readonly right?: readonly string[] | undefined;
  /** Whether the digit keys select options. They do in questions, but not in forms. */
  readonly hasDigitShortcuts?: boolean;
  /** Called when Enter is pressed. Only needed if the screen's primary button doesn't submit the selection. */
  readonly onSubmit?: (() => void) | undefined;
}

export interface OptionListProps extends ChoiceGroupProps {
  readonly chosen: string | null;
  readonly onChoose: (id: string) => void;
}

/** A single-choice list. It uses native radio buttons, so the arrow keys work. */
export function OptionList({ chosen, ...rest }: OptionListProps) {
  return <ChoiceGroup type="radio" chosen={chosen === null ? [] : [chosen]} {...rest} />;
}

interface ChoiceGroupInputProps extends ChoiceGroupProps {
  readonly type: 'radio' | 'checkbox';
  readonly chosen: readonly string[];
  /** Called with the ID of the option that the learner tapped. */
  readonly onChoose: (id: string) => void;
}

/** Renders radio buttons or checkboxes, and replaces them with the marked options once `right` is set. */
export function ChoiceGroup({
  type,
  options,
  chosen,
  onChoose,
  right: correctIds,
  hasDigitShortcuts,
  onSubmit,
  ...groupProps
}: ChoiceGroupInputProps): VNode {
  const name = useId();
  const shortcuts = {
    ...(hasDigitShortcuts && createDigitShortcuts(options, ({ id }) => onChoose(id))),
    ...(onSubmit && { Enter: onSubmit }),
  };
  useShortcuts(correctIds ? {} : shortcuts);
  return (
    <QuestionGroup {...groupProps}>
      {correctIds ? (
        <CollapsibleOptions
          {...{ options, chosen, right: correctIds }}
          chosenNote={type === 'checkbox' ? 'You chose this.' : undefined}
        />
      ) : (
        <div class={rowStyles.rows}>
          {options.map(({ id, text, isRight, followUp }, index) => (
            <OptionRow key={id} isRight={isRight} why={followUp}>
              <label class={`${rowStyles.head} ${styles.choice}`}>
                <input type={type} name={name} value={id} checked={chosen.includes(id)} onChange={() => onChoose(id)} />
                <OptionText text={text} isRight={isRight} digit={hasDigitShortcuts ? index + 1 : undefined} />
              </label>
            </OptionRow>
          ))}
        </div>
      )}
    </QuestionGroup>
  );
}
