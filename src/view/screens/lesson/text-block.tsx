import type { ComponentChildren, VNode } from 'preact';
import { leftOut } from '#base/excluded-import.ts';
import type { SectionScreen } from '#content/lessons/section.ts';
import { MissingPart } from '#view/features/page/download-failure.tsx';
import { ProseBlock } from '#view/features/reading/prose-block.tsx';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import type { ReadContent } from './lesson-positions.ts';
import styles from './lesson-screen.module.css';

export const loadRecord = import.meta.env.WITHOUT_LAB
  ? leftOut
  : async () => (await import('#view/figures/transcript/inline-record.tsx')).RecordInText;

/** Stands in for a figure that is downloaded after the core course. */
export const missingFigure = (figure: string): VNode => (
  <p class="quiet">
    <MissingPart offlineWords={`${figure} will appear here once you’re online.`} />
  </p>
);

interface TextBlockProps {
  readonly block: NonNullable<SectionScreen['atWork']>[number];
  readonly content: ReadContent;
  /** These two are for a recorded run that asks a question. */
  readonly isAnswered?: boolean;
  readonly question?: (ending: string) => ComponentChildren;
}

/** Shows text or a recorded run, which both articles and sections of steps can contain. */
export function TextBlock({ block, content: { records, recordPages }, ...asking }: TextBlockProps): VNode {
  if (block.kind !== 'record') return <ProseBlock block={block} heading="h3" records={records} />;
  const props = { block, loaded: recordPages, ifMissing: missingFigure('A recorded run'), ...asking };
  return (
    <div id={block.id} class={styles.record}>
      <Deferred load={loadRecord} props={props} />
    </div>
  );
}
