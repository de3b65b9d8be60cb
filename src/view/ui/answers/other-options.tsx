import type { ComponentProps, VNode } from 'preact';
import { useRef } from 'preact/hooks';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { bringIntoView } from '#view/ui/layout/bring-into-view.ts';
import { AnsweredOptions } from './answered-options.tsx';
import type { AnswerOption } from './option-row.tsx';
import styles from './option.module.css';

/** The chosen and the right options with their reasons, and a fold with the others. */
export function CollapsibleOptions({ options, ...answer }: ComponentProps<typeof AnsweredOptions>): VNode {
  const isMarked = ({ id }: AnswerOption): boolean => answer.chosen.includes(id) || answer.right.includes(id);
  return (
    <div>
      <AnsweredOptions options={options.filter(isMarked)} {...answer} />
      <OtherOptions options={options.filter((option) => !isMarked(option))} />
    </div>
  );
}

const OTHERS = ['one', 'two', 'three', 'four', 'five'];

export function OtherOptions({ options }: { readonly options: readonly AnswerOption[] }): VNode | null {
  if (options.length === 0) return null;
  return (
    <AnswerDisclosure summary={`Why not the other ${OTHERS[options.length - 1] ?? options.length}?`}>
      {options.map(({ id, text, why }) => (
        <div key={id}>
          <strong>{text}</strong>
          {why && <p>{why}</p>}
        </div>
      ))}
    </AnswerDisclosure>
  );
}

/** A quiet fold below an answer, which comes into view when it opens. */
export function AnswerDisclosure(props: ComponentProps<typeof Disclosure>): VNode {
  const fold = useRef<HTMLDivElement>(null);
  const onToggle = (isOpen: boolean): void => {
    props.onToggle?.(isOpen);
    // Some folds only render their content once they're open.
    if (isOpen) requestAnimationFrame(() => bringIntoView(fold.current, 'nearest'));
  };
  return (
    <div class={styles.others} ref={fold}>
      <Disclosure {...props} onToggle={onToggle} />
    </div>
  );
}
