import type { VNode } from 'preact';
import { useId } from 'preact/hooks';
import { createDigitShortcuts, useShortcuts } from '#view/ui/controls/shortcuts.ts';
import row from './option-row.module.css';
import { type AnswerOption, OptionRow, OptionText } from './option-row.tsx';
import styles from './option.module.css';
import { CollapsibleOptions } from './other-options.tsx';
import { QuestionGroup, type QuestionGroupProps } from './question-group.tsx';

/** What a list of options needs, whether one or several of them are chosen. */
export interface ChoiceGroupProps extends QuestionGroupProps {
  readonly options: readonly AnswerOption[];
  /**
   * The ids of the right options, once the question is answered. Every option then explains why it is right or wrong.
   */
  readonly right?: readonly string[] | undefined;
  /** Whether the digits choose an option, as they do in a question but not in a form. */
  readonly hasDigitShortcuts?: boolean;
  /** What Enter does, if the selection isn't submitted by the screen's primary button. */
  readonly onSubmit?: (() => void) | undefined;
}

export interface OptionListProps extends ChoiceGroupProps {
  readonly chosen: string | null;
  readonly onChoose: (id: string) => void;
}

/** A list from which one option is chosen. It has native radio buttons, so the arrow keys work. */
export function OptionList({ chosen, ...rest }: OptionListProps) {
  return <ChoiceGroup type="radio" chosen={chosen === null ? [] : [chosen]} {...rest} />;
}

interface ListProps extends ChoiceGroupProps {
  readonly type: 'radio' | 'checkbox';
  readonly chosen: readonly string[];
  /** Called with the id of the option that the learner has tapped. */
  readonly onChoose: (id: string) => void;
}

export function ChoiceGroup({
  type,
  options,
  chosen,
  onChoose,
  right,
  hasDigitShortcuts,
  onSubmit,
  ...group
}: ListProps): VNode {
  const name = useId();
  const keys = {
    ...(hasDigitShortcuts && createDigitShortcuts(options, ({ id }) => onChoose(id))),
    ...(onSubmit && { Enter: onSubmit }),
  };
  useShortcuts(right ? {} : keys);
  return (
    <QuestionGroup {...group}>
      {right ? (
        <CollapsibleOptions
          {...{ options, chosen, right }}
          chosenNote={type === 'checkbox' ? 'You chose this.' : undefined}
        />
      ) : (
        <div class={row.rows}>
          {options.map(({ id, text, isRight }, index) => (
            <OptionRow key={id} isRight={isRight}>
              <label class={`${row.head} ${styles.choice}`}>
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
