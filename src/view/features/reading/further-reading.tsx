import type { VNode } from 'preact';
import type { Source } from '#content/reference/source.ts';
import { Prose } from '#view/figures/prose.tsx';
import { SourceLine } from '#view/ui/text/source-line.tsx';
import styles from './further-reading.module.css';

interface FurtherReadingProps {
  readonly readings: readonly { readonly source: string; readonly text: string }[];
  readonly sources: readonly Source[];
}

/** Books and papers, each with a reason to read it. */
export const FurtherReading = ({ readings, sources }: FurtherReadingProps): VNode => (
  <ul class={`prose stack ${styles.readings}`}>
    {readings.map(({ source: id, text }) => {
      const source = sources.find((candidate) => candidate.id === id);
      return (
        <li key={id} class="stack tight">
          {source && <SourceLine source={source} />}
          <Prose as="p" class="read" text={text} />
        </li>
      );
    })}
  </ul>
);
