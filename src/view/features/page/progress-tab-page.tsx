import type { ComponentChildren, Ref } from 'preact';
import { useId } from 'preact/hooks';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Icon } from '#view/ui/styles/icon.tsx';
import { PageHeader } from './page-header.tsx';
import styles from './progress-tab-page.module.css';

const settingsPages = [
  { title: 'Settings', path: '/you/settings/' },
  { title: 'Sync', path: '/you/sync/' },
] as const;

interface ProgressTabPageProps {
  readonly title: 'Progress' | (typeof settingsPages)[number]['title'];
  /** Shown between the header and the sections. */
  readonly notice: ComponentChildren;
  /** Two stacks of sections, which sit side by side on a wide screen. */
  readonly children: ComponentChildren;
}

/** The shared layout for Progress, Settings and Sync. On a wide screen, the sidebar replaces the links between them. */
export function ProgressTabPage({ title, notice, children }: ProgressTabPageProps) {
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

interface PageSectionProps {
  readonly title: string;
  readonly children: ComponentChildren;
  /** Set this if any links point to the section. */
  readonly id?: string;
  readonly headingRef?: Ref<HTMLHeadingElement>;
}

/** One section of the screen, with its heading. */
export function PageSection({ title, children, id, headingRef = null }: PageSectionProps) {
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
