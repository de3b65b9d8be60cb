import type { ComponentChildren } from 'preact';
import { classNames } from '#ui/styles/class-names.ts';
import { Icon } from '#ui/styles/icon.tsx';
import css from './option.module.css';
import { WORD_GAP } from '#ui/text/word-gap.ts';

export interface AnswerOption {
  readonly id: string;
  readonly text: ComponentChildren;
  /** Why the option is right or wrong, which is shown after the answer. */
  readonly why?: ComponentChildren;
}

interface AnsweredOptionsProps {
  readonly options: readonly AnswerOption[];
  readonly chosen: readonly string[];
  readonly right: readonly string[];
  /** Shown below the chosen option, for example to say how sure the learner was. */
  readonly chosenNote?: ComponentChildren;
  /** Identifies the list, if one question has several lists of options. */
  readonly labelledBy?: string;
}

/** The options after the answer. They show what was chosen, what is right, and why. */
export function AnsweredOptions({
  options,
  chosen,
  right,
  chosenNote = 'You chose this.',
  labelledBy,
}: AnsweredOptionsProps) {
  return (
    <ul class="stack" aria-labelledby={labelledBy}>
      {options.map((option) => {
        const isRight = right.includes(option.id);
        const isChosen = chosen.includes(option.id);
        return (
          <li
            key={option.id}
            data-marked={isRight || isChosen}
            class={classNames(css.answered, isRight && css.right, !isRight && isChosen && css.wrong)}
          >
            <span class={css.verdict}>{(isRight || isChosen) && <Icon name={isRight ? 'check' : 'cross'} />}</span>
            <span>
              <span class="hidden-text">{verdict(isRight, isChosen)}</span>
              {option.text}
              {WORD_GAP}
              <span class={`quiet ${css.why}`}>
                {isChosen && <strong>{chosenNote} </strong>}
                {option.why}
              </span>
            </span>
          </li>
        );
      })}
    </ul>
  );
}

function verdict(isRight: boolean, isChosen: boolean): string {
  if (isRight) return 'Correct: ';
  return isChosen ? 'Wrong: ' : 'Incorrect: ';
}
