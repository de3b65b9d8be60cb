import type { ComponentChildren, ComponentProps } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { href, PREVIOUS_PATH } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import { ScreenHeader } from '#view/ui/layout/screen-header.tsx';
import styles from './page-header.module.css';

const SEARCH_PATH = '/search/';

interface PageHeaderProps {
  readonly title: string;
  /**
   * A link to the parent page, which opens as the learner left it, like the browser's Back button. If this page was
   * opened from the search, the link leads back there instead.
   */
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

/** A page's standard header: its title and a link to search. A tab has no parent page, and links to Settings instead. */
export function PageHeader({ title, back, end, start, onSearch, isHeading = true }: PageHeaderProps) {
  const backToSearch = useBackToSearch();
  return (
    <ScreenHeader
      title={title}
      isHeading={isHeading}
      start={start}
      {...(back && { back: backToSearch ?? { href: href(back.path), label: back.name } })}
      end={
        <>
          {end}
          {!back && (
            <a class={styles.settings} href={href('/you/settings/')} aria-label="Settings" title="Settings">
              <Icon name="settings" />
            </a>
          )}
          <a class={styles.search} href={href(SEARCH_PATH)} aria-label="Search" data-search onClick={onSearch}>
            <Icon name="search" />
          </a>
        </>
      }
    />
  );
}

/** Returns the back arrow's link if this page was opened from the search. */
function useBackToSearch(): ComponentProps<typeof ScreenHeader>['back'] {
  const { navigation } = useServices();
  // A prerendered page can't know its history entry, so it's read in an effect.
  const [isFromSearch, setFromSearch] = useState(false);
  useLayoutEffect(() => setFromSearch(navigation.entryState(PREVIOUS_PATH) === SEARCH_PATH));
  // Following the link would add a history entry, and the search's Cancel button would then lead back to this page.
  const goBack = (event: MouseEvent): void => {
    event.preventDefault();
    event.stopPropagation();
    navigation.back();
  };
  return isFromSearch ? { href: href(SEARCH_PATH), label: 'Back to search', onClick: goBack } : undefined;
}
