import type { JSX } from 'preact';
import type { Drawings, RecordPage, RecordPages, RemovedRecord } from '#content/compiled.ts';
import { PageHeader } from '#view/features/page/page-header.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { RecordDetails } from './record-details.tsx';
import { RecordList } from './record-list.tsx';

interface RecordsData {
  readonly pages: RecordPages;
  /** The run to show. This and `removed` are both absent on the list page. */
  readonly record?: RecordPage;
  /** Set instead of `record` if the URL names a run that the course has removed. */
  readonly removed?: RemovedRecord;
  /** Only loaded for the list. */
  readonly drawings?: Drawings;
}

/** Shows the runs that were recorded on real servers: either the full list, or the run named in the URL. */
export const recordsScreen: Screen<RecordsData> = {
  load: async ({ record: id }, content) => {
    const [pages, drawings] = await Promise.all([content.records(), id === undefined && content.drawings()]);
    // Drawings are only loaded if the URL names no run, so this is the list page.
    if (drawings) return { pages, drawings };
    const record = pages.records.find((candidate) => candidate.id === id);
    if (record) return { pages, record };
    const removed = pages.removed.find((candidate) => candidate.id === id);
    return removed && { pages, removed };
  },
  title: ({ record, removed }) => {
    if (removed) return `The run ${removed.id} was removed`;
    return record?.title ?? 'Recorded on real servers';
  },
  View: ({ data: { pages, record, removed, drawings = {} } }) => {
    if (removed) return <RemovedRun model={removed.model} />;
    return record ? (
      <RecordDetails record={record} pages={pages} />
    ) : (
      <RecordList records={pages.records} drawings={drawings} />
    );
  },
};

/**
 * Shown instead of a redirect, so that anyone following an old link learns why the run was removed. `model` is the ID
 * of the design model to suggest instead.
 */
function RemovedRun({ model: designModelId }: { readonly model: string }): JSX.Element {
  return (
    <div class="page">
      <PageHeader title="This run was removed" back={{ path: '/learn/records/', name: 'Recorded on real servers' }} />
      <p class="read">
        It followed a procedure for changing a running server. The course no longer prints such procedures, because
        following them can lose data, so do not rely on a copy that you have kept.
      </p>
      <p class="read">
        <a href={href(`/design/${designModelId}/`)}>Test your design</a> compares configurations of the same system, and
        links to the maker’s own instructions.
      </p>
    </div>
  );
}
