import type { ComponentChildren } from 'preact';
import { classNames } from '#view/ui/styles/class-names.ts';
import styles from './sheet.module.css';

interface SheetProps {
  readonly children: ComponentChildren;
  readonly as?: 'div' | 'section';
  /** `wash` is for the most important next step on a screen. `list` has no gaps, for rows with lines between them. */
  readonly tone?: 'plain' | 'wash' | 'list';
  readonly id?: string;
  readonly labelledBy?: string;
}

/** A box with a border that sets something apart from the page. */
export function Sheet({ children, as: Tag = 'div', tone = 'plain', id, labelledBy }: SheetProps) {
  return (
    <Tag class={classNames('stack', styles.sheet, styles[tone])} id={id} aria-labelledby={labelledBy}>
      {children}
    </Tag>
  );
}
