import type { ComponentChildren, VNode } from 'preact';
import { rejectExcludedImport } from '#base/excluded-import.ts';
import type { SectionScreen } from '#content/lessons/section.ts';
import { DownloadFailureText } from '#view/features/page/download-failure.tsx';
import { ProseBlock } from '#view/features/reading/prose-block.tsx';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import type { LessonContent } from './lesson-positions.ts';
import styles from './lesson-screen.module.css';

export const loadRecordInText = import.meta.env.WITHOUT_LAB
  ? rejectExcludedImport
  : async () => (await import('#view/figures/transcript/inline-record.tsx')).InlineRecord;

/** Renders a placeholder for a figure that isn't available yet, because it's downloaded after the core course. */
export const renderFigurePlaceholder = (figureName: string): VNode => (
  <p class="quiet">
    <DownloadFailureText offlineMessage={`${figureName} will appear here once you’re online.`} />
  </p>
);

interface TextBlockProps {
  readonly block: NonNullable<SectionScreen['atWork']>[number];
  readonly content: LessonContent;
  /** Whether a recorded run's question has been answered. Until then, the run stops before its ending. */
  readonly isAnswered?: boolean;
  /** Renders a recorded run's question, given a description of how the run ends. */
  readonly question?: (ending: string) => ComponentChildren;
}

/** Renders a block of prose or a recorded run. Both articles and step-by-step sections can contain these. */
export function TextBlock({ block, content: { records, recordPages }, ...questionProps }: TextBlockProps): VNode {
  if (block.kind !== 'record') return <ProseBlock block={block} heading="h3" records={records} />;
  const props = { block, loaded: recordPages, ifMissing: renderFigurePlaceholder('A recorded run'), ...questionProps };
  return (
    <div id={block.id} class={styles.record}>
      <Deferred load={loadRecordInText} props={props} />
    </div>
  );
}
