import type { ComponentChildren } from 'preact';
import { href } from '#device/services/device/navigation-service.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import { ScreenHeader } from '#view/ui/layout/screen-header.tsx';
import styles from './page-header.module.css';

interface PageHeaderProps {
  readonly title: string;
  /** The page above this one, which opens as the learner left it, as after the browser's Back. */
  readonly back?: { readonly path: string; readonly name: string };
  readonly end?: ComponentChildren;
  /** False if the screen has its own `h1` below the header. */
  readonly isHeading?: boolean;
  readonly start?: ComponentChildren;
  /** Called before the learner leaves for the search. */
  readonly onSearch?: () => void;
}

/** The header of every screen: its title, a link to the page above it, and search. */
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
