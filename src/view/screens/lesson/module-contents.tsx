import { useEffect, useRef } from 'preact/hooks';
import type { SectionSummary } from '#content/compiled.ts';
import type { Lesson } from '#content/lesson.ts';
import { href } from '#services/device/navigation-service.ts';
import { Icon } from '#ui/styles/icon.tsx';
import styles from './lesson-screen.module.css';
import type { ReadContent } from './lesson-places.ts';

interface ModuleContentsProps {
  readonly content: ReadContent;
  readonly section: Lesson;
  /** The ids of the sections that have been read or skipped. */
  readonly read: readonly string[];
}

/** Lists the sections of the module on the left, on screens that are at least 900 px wide. */
export function ModuleContents({ content, section, read }: ModuleContentsProps) {
  const { id: module, sections, deeper } = content.summary;
  const list = useRef<HTMLElement>(null);
  // A deeper section stands far down in the list. Only the list may scroll, so this is not `scrollIntoView`.
  useEffect(() => {
    const frame = requestAnimationFrame(() => {
      const current = list.current?.querySelector<HTMLElement>('[aria-current]');
      if (list.current && current) list.current.scrollTop = current.offsetTop - list.current.clientHeight * 0.7;
    });
    return () => cancelAnimationFrame(frame);
  }, []);
  const links = (listed: readonly SectionSummary[]) => (
    <ol>
      {listed.map(({ id, title }) => (
        <li key={id}>
          <a href={href(`/learn/${module}/${id}/`)} aria-current={id === section.id ? 'page' : undefined}>
            {title}
            {read.includes(id) && (
              <span class={styles.tick} role="img" aria-label="(done)">
                <Icon name="check" />
              </span>
            )}
          </a>
        </li>
      ))}
    </ol>
  );
  return (
    <nav ref={list} class={styles.contents} aria-label="Sections in this module">
      <p class={styles.contentsTitle}>
        {module} {content.module.title}
      </p>
      {links(sections)}
      {deeper.length > 0 && (
        <>
          <p class={styles.contentsTitle}>Go deeper</p>
          {links(deeper)}
        </>
      )}
    </nav>
  );
}
