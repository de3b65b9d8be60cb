import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import styles from './round-details.module.css';

interface FoldProps {
  readonly summary: string;
  /** Diagrams need their width, and a proof takes time, so both wait until the fold is opened. */
  readonly children: (wasOpened: boolean) => ComponentChildren;
}

export function LazyDisclosure({ summary, children }: FoldProps) {
  const [wasOpened, setOpened] = useState(false);
  const [isOpen, setOpen] = useState(false);
  const toggle = (next: boolean) => {
    setOpen(next);
    if (next) setOpened(true);
  };
  return (
    <div class={styles.more}>
      <Disclosure summary={summary} isOpen={isOpen} onToggle={toggle}>
        {children(wasOpened)}
      </Disclosure>
    </div>
  );
}
