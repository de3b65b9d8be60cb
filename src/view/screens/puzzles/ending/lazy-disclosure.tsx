import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import styles from './round-details.module.css';

interface LazyDisclosureProps {
  readonly summary: string;
  /** Renders the content. Diagrams need to measure their width and proofs take time, so both wait for `wasOpened`. */
  readonly children: (wasOpened: boolean) => ComponentChildren;
}

export function LazyDisclosure({ summary, children }: LazyDisclosureProps) {
  const [wasOpened, setWasOpened] = useState(false);
  const [isOpen, setOpen] = useState(false);
  const toggle = (willOpen: boolean) => {
    setOpen(willOpen);
    if (willOpen) setWasOpened(true);
  };
  return (
    <div class={styles.more}>
      <Disclosure summary={summary} isOpen={isOpen} onToggle={toggle}>
        {children(wasOpened)}
      </Disclosure>
    </div>
  );
}
