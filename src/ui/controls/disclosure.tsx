import type { ComponentChildren } from 'preact';
import { Icon } from '#ui/styles/icon.tsx';
import css from './disclosure.module.css';

interface DisclosureProps {
  readonly summary: ComponentChildren;
  readonly children: ComponentChildren;
  readonly isOpen?: boolean;
}

export function Disclosure({ summary, children, isOpen = false }: DisclosureProps) {
  return (
    <details class={css.disclosure} open={isOpen}>
      <summary>
        {summary}
        <Icon name="chevron" />
      </summary>
      <div class={`stack roomy ${css.body}`}>{children}</div>
    </details>
  );
}
