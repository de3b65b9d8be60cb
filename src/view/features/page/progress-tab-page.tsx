import type { ComponentChildren, Ref } from 'preact';
import { useId } from 'preact/hooks';
import { href } from '#device/services/device/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Icon } from '#view/ui/styles/icon.tsx';
import { PageHeader } from './page-header.tsx';
import styles from './progress-tab-page.module.css';

const settingsPages = [
  { title: 'Settings', path: '/you/settings/' },
  { title: 'Sync', path: '/you/sync/' },
] as const;

interface YouPageProps {
  readonly title: 'Progress' | (typeof settingsPages)[number]['title'];
  readonly notice: ComponentChildren;
  /** Two stacks of parts, which stand side by side on a wide screen. */
  readonly children: ComponentChildren;
}

/** The frame of Progress, Settings and Sync. On a wide screen, the sidebar takes over the links between them. */
export function ProgressTabPage({ title, notice, children }: YouPageProps) {
  return (
    <div class={`stack ${styles.page}`} data-wide>
      {title === 'Progress' ? (
        <PageHeader
          title={title}
          end={
            <span class={styles.settings}>
              <Button href={href('/you/settings/')}>
                <Icon name="settings" />
                Settings
              </Button>
            </span>
          }
        />
      ) : (
        <>
          <PageHeader title={title} back={{ path: '/you/', name: 'Back to Progress' }} />
          <nav class={styles.pages} aria-label="Settings and sync">
            {settingsPages.map((page) => (
              <a key={page.path} href={href(page.path)} aria-current={page.title === title ? 'page' : undefined}>
                {page.title}
              </a>
            ))}
          </nav>
        </>
      )}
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
export function PageSection({ title, children, id, headingRef = null }: PartProps) {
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
