import type { ComponentChildren } from 'preact';
import { href } from '#device/services/device/navigation-service.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import { ScreenHeader } from '#view/ui/layout/screen-header.tsx';
import styles from './page-header.module.css';

interface PageHeaderProps {
  readonly title: string;
  /** A link to the parent page, which opens as the learner left it, like the browser's Back button. */
  readonly back?: { readonly path: string; readonly name: string };
  /** Shown after the title, before the search link. */
  readonly end?: ComponentChildren;
  /** False if the screen has its own `h1` below the header. */
  readonly isHeading?: boolean;
  /** Shown before the title. */
  readonly start?: ComponentChildren;
  /** Called before navigating to the search screen. */
  readonly onSearch?: () => void;
}

/** A page's standard header: its title, an optional link to the parent page, and a link to search. */
export function PageHeader({ title, back, end, start, onSearch, isHeading = true }: PageHeaderProps) {
  return (
    <ScreenHeader
      title={title}
      isHeading={isHeading}
      start={start}
      {...(back && { back: { href: href(back.path), label: back.name } })}
      end={
        <>
          {end}
          <a class={styles.search} href={href('/search/')} aria-label="Search" data-search onClick={onSearch}>
            <Icon name="search" />
          </a>
        </>
      }
    />
  );
}
