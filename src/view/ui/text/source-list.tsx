import type { Source } from '#content/reference/source.ts';
import { SourceLine } from './source-line.tsx';
import { sourceAnchor } from './source-anchor.ts';
import styles from './source-list.module.css';

interface SourceListProps {
  readonly sources: readonly Source[];
}

/** Lists a page's sources, numbered to match their citations. */
export function SourceList({ sources }: SourceListProps) {
  return (
    <ol class={`stack quiet ${styles.sources}`}>
      {sources.map((source, index) => (
        <li key={source.id} id={sourceAnchor(source.id)} tabIndex={-1}>
          <span class={styles.number} aria-hidden="true">
            {index + 1}
          </span>
          <SourceLine source={source} />
        </li>
      ))}
    </ol>
  );
}
