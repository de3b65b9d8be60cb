import { useMemo } from 'preact/hooks';
import { counted } from '#base/counted.ts';
import type { RecordPage } from '#content/compiled.ts';
import { plainText } from '#content/text/markup.ts';
import { Prose } from '#figures/prose.tsx';
import { href } from '#services/device/navigation-service.ts';
import { hasWordBeginning, normalized, wordsIn } from '#text-search/find-words.ts';
import { Button } from '#ui/controls/button.tsx';
import { EmptyState } from '#ui/layout/empty-state.tsx';
import { announce } from '#ui/layout/live-region.tsx';
import { FindField } from '#features/page/find-field.tsx';
import { useFindWords } from '#features/page/list-state.ts';
import { PageHeader } from '#features/page/page-header.tsx';
import styles from './record-list.module.css';

/** All runs that were recorded on real servers, for people who look something up at work. */
export function RecordList({ records }: { readonly records: readonly RecordPage[] }) {
  const [query, setQuery] = useFindWords();
  const found = useMemo(() => matchingRecords(records, query), [records, query]);
  const find = (words: string) => {
    setQuery(words);
    const count = matchingRecords(records, words).length;
    announce(counted(count, 'run'));
  };
  return (
    <div class="page">
      <PageHeader title="Recorded on real servers" back={{ path: '/learn/', name: 'Learn' }} />
      <p class="read">
        We ran small clusters on one machine, cut their links and killed their processes, and wrote down what they
        answered. Each run lists the commands, so you can repeat it on scratch servers.
      </p>
      <FindField
        label="Find an error message, a command or a problem"
        value={query}
        onInput={find}
        count={query.trim() === '' ? undefined : `${found.length} of ${records.length}`}
      />
      {bySystem(found).map(({ system, versions, own }) => (
        <section key={system} class={styles.system}>
          <h2>
            {system} <span class="quiet">{versions.join(', ')}</span>
          </h2>
          <ul>
            {own.map(({ id, title, summary }) => (
              <li key={id} class="entry">
                <a href={href(`/learn/records/${id}/`)}>{title}</a>
                <p class="quiet">
                  <Prose text={summary} />
                </p>
              </li>
            ))}
          </ul>
        </section>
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
  const words = wordsIn(query);
  if (words.length === 0) return records;
  return records.filter((record) => {
    const text = normalized(textOf(record));
    return words.every((word) => hasWordBeginning(text, word));
  });
}

function textOf({ title, system, version, summary, words = [], steps }: RecordPage): string {
  const typed = steps.flatMap(({ command = '', output = [], event = '', says = '' }) => [
    command,
    ...output,
    event,
    plainText(says),
  ]);
  return [title, system, version, plainText(summary), ...words, ...typed].join('\n');
}

interface SystemRecords {
  readonly system: RecordPage['system'];
  readonly versions: readonly string[];
  readonly own: readonly RecordPage[];
}

/** Groups the records by system, in the order in which the systems first appear. */
function bySystem(records: readonly RecordPage[]): readonly SystemRecords[] {
  return [...new Set(records.map(({ system }) => system))].map((system) => {
    const own = records.filter((record) => record.system === system);
    return { system, versions: [...new Set(own.map(({ version }) => version))], own };
  });
}
