import { useMemo } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import type { Drawings, RecordPage } from '#content/compiled.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { href } from '#device/services/device/navigation-service.ts';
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

/** All runs that were recorded on real servers, for people who look something up at work. */
export function RecordList({ records, drawings }: RecordListProps) {
  const [query, setQuery] = useFilterText();
  const found = useMemo(() => matchingRecords(records, query), [records, query]);
  const isFiltered = query.trim() !== '';
  const find = (words: string) => {
    setQuery(words);
    const count = matchingRecords(records, words).length;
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
        onInput={find}
        count={isFiltered ? `${found.length} of ${records.length}` : undefined}
      />
      {[...new Set(found.map(({ system }) => system))].map((system) => (
        <SystemRuns
          key={system}
          runs={found.filter((run) => run.system === system)}
          {...{ system, drawings, isFiltered }}
        />
      ))}
      {found.length === 0 && (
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

/** The records in which each word of the query begins some word, be it in their text, a command or an output. */
function matchingRecords(records: readonly RecordPage[], query: string): readonly RecordPage[] {
  const words = splitQueryWords(query);
  if (words.length === 0) return records;
  return records.filter((record) => {
    const text = normaliseForSearch(textOf(record));
    return words.every((word) => hasWordWithPrefix(text, word));
  });
}

function textOf({ title, system, version, summary, words = [], steps }: RecordPage): string {
  const typed = steps.flatMap(({ command = '', output = [], event = '', says = '' }) => [
    command,
    ...output,
    event,
    markupToPlainText(says),
  ]);
  return [title, system, version, markupToPlainText(summary), ...words, ...typed].join('\n');
}
