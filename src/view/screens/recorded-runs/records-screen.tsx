import type { Drawings, RecordPage, RecordPages } from '#content/compiled.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { RecordDetails } from './record-details.tsx';
import { RecordList } from './record-list.tsx';

interface RecordsData {
  readonly pages: RecordPages;
  /** The run to show. It's absent on the list page. */
  readonly record?: RecordPage;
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
    return record && { pages, record };
  },
  title: ({ record }) => record?.title ?? 'Recorded on real servers',
  View: ({ data: { pages, record, drawings = {} } }) =>
    record ? (
      <RecordDetails record={record} pages={pages} />
    ) : (
      <RecordList records={pages.records} drawings={drawings} />
    ),
};
