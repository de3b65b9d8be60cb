import type { ComponentChildren, Ref } from 'preact';
import { useId } from 'preact/hooks';
import { href } from '#services/device/navigation-service.ts';
import { PageHeader } from './page-header.tsx';
import styles from './you-page.module.css';

const pages = [
  { title: 'Progress', name: 'Progress', path: '/you/' },
  { title: 'Settings', name: 'Settings', path: '/you/settings/' },
  { title: 'Sync', name: 'Sync', path: '/you/sync/' },
] as const;

interface YouPageProps {
  readonly title: (typeof pages)[number]['title'];
  readonly notice: ComponentChildren;
  /** Two stacks of parts, which stand side by side on a wide screen. */
  readonly children: ComponentChildren;
}

/** The frame of the pages under the tab You, with the links between them. */
export function YouPage({ title, notice, children }: YouPageProps) {
  return (
    <div class={`stack ${styles.page}`} data-wide>
      <PageHeader title={title} />
      <nav class={styles.pages} aria-label="Progress and settings">
        {pages.map((page) => (
          <a key={page.path} href={href(page.path)} aria-current={page.title === title ? 'page' : undefined}>
            {page.name}
          </a>
        ))}
      </nav>
      {notice}
      <div class={`stack ${styles.columns}`}>{children}</div>
    </div>
  );
}

interface PartProps {
  readonly title: string;
  readonly children: ComponentChildren;
  /** An id, if links lead to this section. */
  readonly id?: string;
  readonly headingRef?: Ref<HTMLHeadingElement>;
}

/** One section of the screen, with its heading. */
export function Part({ title, children, id, headingRef = null }: PartProps) {
  const titleId = useId();
  return (
    <section class="stack roomy" id={id} aria-labelledby={titleId}>
      <h2 id={titleId} tabIndex={-1} ref={headingRef}>
        {title}
      </h2>
      {children}
    </section>
  );
}
