import type { ComponentChildren } from 'preact';
import { classNames } from '#view/ui/styles/class-names.ts';
import styles from './sheet.module.css';

interface SheetProps {
  readonly children: ComponentChildren;
  readonly as?: 'div' | 'section';
  /**
   * `wash` is a tinted background for a screen's most important next step. `list` is for rows separated by lines, not
   * gaps.
   */
  readonly tone?: 'plain' | 'wash' | 'list';
  readonly id?: string;
  readonly labelledBy?: string;
}

/** A bordered panel that sets its content apart from the page. */
export function Sheet({ children, as: Tag = 'div', tone = 'plain', id, labelledBy }: SheetProps) {
  return (
    <Tag class={classNames('stack', styles.sheet, styles[tone])} id={id} aria-labelledby={labelledBy}>
      {children}
    </Tag>
  );
}
