/**
 * Shows a run that was recorded on real servers, inline in a section's text. If the record includes the messages
 * between the servers, a diagram of those messages and the commands replaces the transcript.
 */
import type { ComponentChildren, VNode } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import type { RecordPage, RecordPages } from '#content/compiled.ts';
import type { Block } from '#content/lessons/section.ts';
import { RunFigure } from '#view/figures/run-player/run-figure.tsx';
import { href } from '#device/services/browser/navigation-service.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { useServices } from '#device/services/services.ts';
import { VersionChanges } from '../version-changes.tsx';
import { Prose } from '../prose.tsx';
import { recordToRun } from './record-to-run.ts';
import { ScratchWarning } from './scratch-warning.tsx';
import { formatSeenOnWithDate } from './seen-on.ts';
import { Transcript } from './transcript.tsx';
import { TryIt } from './try-it.tsx';

interface InlineRecordProps {
  readonly block: Extract<Block, { kind: 'record' }>;
  /** The records, if they were loaded with the page. Otherwise, this component loads them. */
  readonly loaded: RecordPages | null | undefined;
  /** Shown if the record can't be loaded. */
  readonly ifMissing: ComponentChildren;
  readonly isAnswered?: boolean;
  /** Renders the block's question, given a description of how the run ends. */
  readonly question?: (ending: string) => ComponentChildren;
}

export function InlineRecord(props: InlineRecordProps): VNode | null {
  const { content } = useServices();
  const [pages, setPages] = useState(props.loaded);
  useEffect(() => {
    if (!pages) void content.records().catch(nullIfUnavailable).then(setPages);
  }, []);
  // `undefined` means that the records are loading, and `null` that they're unavailable.
  if (pages === undefined) return null;
  const record = pages?.records.find(({ id }) => id === props.block.id);
  return record ? <RecordFigure {...props} record={record} /> : <>{props.ifMissing}</>;
}

function RecordFigure(props: InlineRecordProps & { readonly record: RecordPage }): VNode {
  const { record, block, isAnswered, question } = props;
  const run = useMemo(() => recordToRun(record), [record]);
  const title = block.ask?.title ?? record.title;
  // Until the block's question is answered, the run stops early and everything that gives away its ending is hidden.
  const stopsAt = isAnswered ? undefined : block.ask?.shownBefore;
  const summary = <Prose as="p" class="read" text={record.summary} />;
  return (
    <figure class="stack loose" aria-label={title}>
      <div class="stack tight">
        <p class="kicker">{formatSeenOnWithDate(record)}</p>
        <h3>{title}</h3>
      </div>
      {!block.ask && summary}
      <ScratchWarning record={record} />
      {run ? (
        <RunFigure run={run} title="Messages between the servers" stopsAt={stopsAt} />
      ) : (
        <Transcript steps={record.steps} until={block.ask?.shownBefore} />
      )}
      {question?.(record.summary)}
      {stopsAt === undefined && (
        <>
          {block.ask && !run && <Transcript steps={record.steps} from={block.ask.shownBefore} />}
          {block.ask && summary}
          <VersionChanges record={record} />
          <div>
            <TryIt commands={record.tryIt} />
            <p class="quiet">
              <a href={href(`/learn/records/${record.id}/`)}>Results and timings of every run</a>
            </p>
          </div>
        </>
      )}
    </figure>
  );
}
