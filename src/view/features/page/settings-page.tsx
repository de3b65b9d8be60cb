import type { ComponentChildren, Ref } from 'preact';
import { useId, useLayoutEffect, useState } from 'preact/hooks';
import { href, PREVIOUS_PATH } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { PageHeader } from './page-header.tsx';
import styles from './settings-page.module.css';

const settingsPages = [
  { title: 'Settings', path: '/you/settings/' },
  { title: 'Sync', path: '/you/sync/' },
] as const;

const PROGRESS_LINK = { path: '/you/', name: 'Back to Progress' };
const otherTabLinks = [
  { path: '/', name: 'Back to Today' },
  { path: '/learn/', name: 'Back to Learn' },
  { path: '/practise/', name: 'Back to Practise' },
];

interface SettingsPageProps {
  readonly title: (typeof settingsPages)[number]['title'];
  /** Shown between the header and the sections. */
  readonly notice: ComponentChildren;
  /** Two stacks of sections, which sit side by side on a wide screen. */
  readonly children: ComponentChildren;
}

/** The shared layout for Settings and Sync. On a wide screen, the sidebar replaces the links between them. */
export function SettingsPage({ title, notice, children }: SettingsPageProps) {
  const backLink = useLinkToPreviousTab();
  return (
    <div class={`stack ${styles.page}`} data-wide>
      <PageHeader title={title} back={backLink} />
      <nav class={styles.pages} aria-label="Settings and sync">
        {settingsPages.map((page) => (
          <a key={page.path} href={href(page.path)} aria-current={page.title === title ? 'page' : undefined}>
            {page.title}
          </a>
        ))}
      </nav>
      {notice}
      <div class={`stack ${styles.columns}`}>{children}</div>
    </div>
  );
}

/** Every tab links to Settings, so the back arrow leads to the tab that opened the page, or else to Progress. */
function useLinkToPreviousTab(): typeof PROGRESS_LINK {
  const { navigation } = useServices();
  // A prerendered page can't know its history entry, so it's read in an effect.
  const [previousPath, setPreviousPath] = useState<string>();
  useLayoutEffect(() => setPreviousPath(navigation.entryState(PREVIOUS_PATH)), []);
  return otherTabLinks.find(({ path }) => path === previousPath) ?? PROGRESS_LINK;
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
