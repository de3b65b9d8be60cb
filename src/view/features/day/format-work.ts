import { formatList } from '#base/format-list.ts';
import { groupBy } from '#base/group-by.ts';
import { practiceViews } from './practice-views.ts';

const views = {
  section: { names: ['a section', 'sections'] },
  check: { names: ['a check', 'checks'] },
  ...practiceViews,
};

/**
 * Names the rest of the work that shares a row on Today, to end its note, as in " · then 2 sections and a check".
 * Returns '' if there isn't any.
 */
export function formatOtherWork(link: 'then' | 'plus', work: readonly { readonly kind: keyof typeof views }[]): string {
  const counts = Array.from(
    groupBy(work, ({ kind }) => kind),
    ([kind, { length }]) => (length === 1 ? views[kind].names[0] : `${length} ${views[kind].names[1]}`),
  );
  return counts.length > 0 ? ` · ${link} ${formatList(counts)}` : '';
}
