import { useMemo } from 'preact/hooks';
import type { RecordPage, RecordPages } from '#content/compiled.ts';
import { VersionChanges } from '#view/figures/version-changes.tsx';
import { Prose } from '#view/figures/prose.tsx';
import { ScratchWarning } from '#view/figures/transcript/scratch-warning.tsx';
import { formatSeenOnWithDate } from '#view/figures/transcript/seen-on.ts';
import { Transcript } from '#view/figures/transcript/transcript.tsx';
import { TryIt } from '#view/figures/transcript/try-it.tsx';
import { RunFigure } from '#view/figures/run-player/run-figure.tsx';
import { recordToRun } from '#view/figures/transcript/record-to-run.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import { SourceList } from '#view/ui/text/source-list.tsx';
import { classNames } from '#view/ui/styles/class-names.ts';
import { listCitedSources } from '#view/features/reading/cited-sources.ts';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { ReferencesProvider } from '#view/features/reading/references-provider.tsx';
import styles from './record-details.module.css';

interface RecordDetailsProps {
  readonly record: RecordPage;
  readonly pages: RecordPages;
}

/** The page for one recorded run. */
export function RecordDetails({ record, pages }: RecordDetailsProps) {
  const { summary, steps, since: versionChanges = [] } = record;
  const citingTexts = [summary, ...steps.map(({ says = '' }) => says), ...versionChanges.map(({ text }) => text)];
  const sources = listCitedSources(citingTexts, pages.sources);
  const run = useMemo(() => recordToRun(record), [record]);
  return (
    <ReferencesProvider sources={sources} meanings={pages.meanings}>
      <div class={classNames('page prose', styles.page)} data-hue="indigo">
        <PageHeader
          title="Recorded on real servers"
          isHeading={false}
          back={{ path: '/learn/records/', name: 'Recorded on real servers' }}
        />
        <header class="stack">
          <p class="kicker">{formatSeenOnWithDate(record)}</p>
          <h1>{record.title}</h1>
          <p class="read">
            <Prose text={record.summary} />
          </p>
          <VersionChanges record={record} />
        </header>
        <ScratchWarning record={record} />
        <Transcript steps={record.steps} />
        {run && <RunFigure run={run} title="Messages between the servers" />}
        <TryIt commands={record.tryIt} />
        <RunResults record={record} />
        <CourseLinks places={record.places} />
        {sources.length > 0 && (
          <section class="stack loose">
            <h2 class="subhead">Sources</h2>
            <SourceList sources={sources} />
          </section>
        )}
      </div>
    </ReferencesProvider>
  );
}

/** The results that were the same every time the run was repeated, and how long things took. */
const RunResults = ({ record: { facts, times } }: { readonly record: RecordPage }) => (
  <section class="stack loose">
    <h2 class="subhead">What came out each time</h2>
    <ul class="read bullets">
      {facts.map(({ id, text }) => (
        <li key={id}>
          <Prose text={text} />
        </li>
      ))}
    </ul>
    {times.length > 0 && (
      <table>
        <thead>
          <tr>
            <th scope="col">How long it took</th>
            <th scope="col">Seconds</th>
          </tr>
        </thead>
        <tbody>
          {times.map(({ id, text, leastMs, mostMs }) => (
            <tr key={id}>
              <td>{text}</td>
              <td>{formatSecondsRange(leastMs, mostMs)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    )}
  </section>
);

/** Formats a range in seconds, such as "1.2 to 1.6", or "0.005 to 0.016" if it starts below a tenth of a second. */
function formatSecondsRange(minMs: number, maxMs: number): string {
  const digits = minMs < 100 ? 3 : 1;
  const [min, max] = [minMs, maxMs].map((ms) => (ms / 1000).toFixed(digits));
  return min === max ? `${min}` : `${min} to ${max}`;
}

function CourseLinks({ places }: Pick<RecordPage, 'places'>) {
  if (places.length === 0) return null;
  return (
    <section class="stack loose">
      <h2 class="subhead">Where the course explains it</h2>
      <Sheet tone="list">
        {places.map(({ path, title }) => (
          <LinkRow key={path} href={href(path)}>
            {title}
          </LinkRow>
        ))}
      </Sheet>
    </section>
  );
}
