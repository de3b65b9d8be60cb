import { useMemo } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import type { Drawings, RecordPage } from '#content/compiled.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { hasWordWithPrefix, normaliseForSearch, splitQueryWords } from '#study/text-search/find-words.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { EmptyState } from '#view/ui/layout/empty-state.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { FilterField } from '#view/features/page/filter-field.tsx';
import { useFilterText } from '#view/features/page/list-state.ts';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { SystemRuns } from './system-runs.tsx';

interface RecordListProps {
  readonly records: readonly RecordPage[];
  readonly drawings: Drawings;
}

/**
 * Lists the records (runs that were recorded on real servers) by system, with a filter for people who are looking
 * something up at work.
 */
export function RecordList({ records, drawings }: RecordListProps) {
  const [query, setQuery] = useFilterText();
  const matches = useMemo(() => filterRecords(records, query), [records, query]);
  const isFiltered = query.trim() !== '';
  const updateQuery = (newQuery: string) => {
    setQuery(newQuery);
    const count = filterRecords(records, newQuery).length;
    announce(formatCount(count, 'run'));
  };
  return (
    <div class="page">
      <PageHeader title="Recorded on real servers" back={{ path: '/learn/', name: 'Learn' }} />
      <p class="quiet">
        We ran small clusters on one machine, cut their links, killed their processes and recorded the responses. Each
        run lists its commands, so you can repeat it on scratch servers.
      </p>
      <FilterField
        label="Find an error, command or problem"
        value={query}
        onInput={updateQuery}
        count={isFiltered ? `${matches.length} of ${records.length}` : undefined}
      />
      {[...new Set(matches.map(({ system }) => system))].map((system) => (
        <SystemRuns
          key={system}
          runs={matches.filter((run) => run.system === system)}
          {...{ system, drawings, isFiltered }}
        />
      ))}
      {matches.length === 0 && (
        <EmptyState
          title="No run with these words"
          action={
            <Button href={href(`/search/?q=${encodeURIComponent(query.trim())}`)}>Search the whole course</Button>
          }
        >
          Try fewer words, or only the end of an error message.
        </EmptyState>
      )}
    </div>
  );
}

/** Returns the records in which every word of the query is a prefix of some word in the text, commands or output. */
function filterRecords(records: readonly RecordPage[], query: string): readonly RecordPage[] {
  const words = splitQueryWords(query);
  if (words.length === 0) return records;
  return records.filter((record) => {
    const text = normaliseForSearch(getSearchableText(record));
    return words.every((word) => hasWordWithPrefix(text, word));
  });
}

function getSearchableText({ title, system, version, summary, words = [], steps }: RecordPage): string {
  const transcriptLines = steps.flatMap(({ command = '', output = [], event = '', says = '' }) => [
    command,
    ...output,
    event,
    markupToPlainText(says),
  ]);
  return [title, system, version, markupToPlainText(summary), ...words, ...transcriptLines].join('\n');
}
