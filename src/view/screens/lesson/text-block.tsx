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

/** Stands in for a figure that is downloaded after the core course. */
export const renderFigurePlaceholder = (figure: string): VNode => (
  <p class="quiet">
    <DownloadFailureText offlineWords={`${figure} will appear here once you’re online.`} />
  </p>
);

interface TextBlockProps {
  readonly block: NonNullable<SectionScreen['atWork']>[number];
  readonly content: LessonContent;
  /** These two are for a recorded run that asks a question. */
  readonly isAnswered?: boolean;
  readonly question?: (ending: string) => ComponentChildren;
}

/** Shows text or a recorded run, which both articles and sections of steps can contain. */
export function TextBlock({ block, content: { records, recordPages }, ...asking }: TextBlockProps): VNode {
  if (block.kind !== 'record') return <ProseBlock block={block} heading="h3" records={records} />;
  const props = { block, loaded: recordPages, ifMissing: renderFigurePlaceholder('A recorded run'), ...asking };
  return (
    <div id={block.id} class={styles.record}>
      <Deferred load={loadRecordInText} props={props} />
    </div>
  );
}
