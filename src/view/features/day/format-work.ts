import { formatList } from '#base/format-list.ts';
import { groupBy } from '#base/group-by.ts';
import { practiceViews } from './practice-views.ts';

const views = {
  section: { names: ['a section', 'sections'] },
  ...practiceViews,
};

export type WorkKind = keyof typeof views;
type WorkList = readonly { readonly kind: WorkKind }[];

/** Counts each kind of work, as in "2 sections and a check". Returns '' if there isn't any. */
export function formatWork(work: WorkList): string {
  const counts = Array.from(
    groupBy(work, ({ kind }) => kind),
    ([kind, { length }]) => (length === 1 ? views[kind].names[0] : `${length} ${views[kind].names[1]}`),
  );
  return formatList(counts);
}

/** Names the rest of the work that shares a row on Today, to end its note, as in " · then 2 sections and a check". */
export const formatOtherWork = (link: 'then' | 'plus', work: WorkList): string =>
  work.length > 0 ? ` · ${link} ${formatWork(work)}` : '';
