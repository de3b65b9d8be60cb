import type { ComponentProps, VNode } from 'preact';
import { useRef } from 'preact/hooks';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { bringIntoView } from '#view/ui/layout/bring-into-view.ts';
import { AnsweredOptions } from './answered-options.tsx';
import type { AnswerOption } from './option-row.tsx';
import styles from './option.module.css';

/** Shows the chosen and correct options with their explanations, and the other options in a disclosure. */
export function CollapsibleOptions({ options, ...answerProps }: ComponentProps<typeof AnsweredOptions>): VNode {
  const isChosenOrCorrect = ({ id }: AnswerOption): boolean =>
    answerProps.chosen.includes(id) || answerProps.right.includes(id);
  return (
    <div>
      <AnsweredOptions options={options.filter(isChosenOrCorrect)} {...answerProps} />
      <OtherOptions options={options.filter((option) => !isChosenOrCorrect(option))} />
    </div>
  );
}

const NUMBER_WORDS = ['one', 'two', 'three', 'four', 'five'];

/** A "Why not the other…?" disclosure that explains each option. Renders nothing if there are none. */
export function OtherOptions({ options }: { readonly options: readonly AnswerOption[] }): VNode | null {
  if (options.length === 0) return null;
  return (
    <AnswerDisclosure summary={`Why not the other ${NUMBER_WORDS[options.length - 1] ?? options.length}?`}>
      {options.map(({ id, text, why }) => (
        <div key={id}>
          <strong>{text}</strong>
          {why && <p>{why}</p>}
        </div>
      ))}
    </AnswerDisclosure>
  );
}

/** A low-key disclosure below an answer, which scrolls into view when it opens. */
export function AnswerDisclosure(props: ComponentProps<typeof Disclosure>): VNode {
  const container = useRef<HTMLDivElement>(null);
  const onToggle = (isOpen: boolean): void => {
    props.onToggle?.(isOpen);
    // Wait for the next frame, because some disclosures only render their content once they're open.
    if (isOpen) requestAnimationFrame(() => bringIntoView(container.current, 'nearest'));
  };
  return (
    <div class={styles.others} ref={container}>
      <Disclosure {...props} onToggle={onToggle} />
    </div>
  );
}
