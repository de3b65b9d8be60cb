import type { RecordPage, RecordPages } from '#content/compiled.ts';
import { ChangedSince } from '#figures/changed-since.tsx';
import { Prose } from '#figures/prose.tsx';
import { ScratchWarning } from '#figures/transcript/scratch-warning.tsx';
import { seenOnAndWhen } from '#figures/transcript/seen-on.ts';
import { Transcript } from '#figures/transcript/transcript.tsx';
import { TryIt } from '#figures/transcript/try-it.tsx';
import { useRunPlayer } from '#figures/player/use-run-player.ts';
import { href } from '#services/device/navigation-service.ts';
import { Deferred } from '#ui/layout/deferred.tsx';
import { LinkRow } from '#ui/controls/link-row.tsx';
import { Sheet } from '#ui/layout/sheet.tsx';
import { SourceList } from '#ui/text/source-list.tsx';
import { classNames } from '#ui/styles/class-names.ts';
import { citedOrder } from '#features/reading/cited-order.ts';
import { PageHeader } from '#features/page/page-header.tsx';
import { References } from '#features/reading/references.tsx';
import styles from './record-details.module.css';

const loadMessages = async () => (await import('#figures/transcript/recorded-messages.tsx')).RecordedMessages;

interface RecordDetailsProps {
  readonly record: RecordPage;
  readonly pages: RecordPages;
}

/** One recorded run, with everything that is known about it. */
export function RecordDetails({ record, pages }: RecordDetailsProps) {
  const { summary, steps, since = [] } = record;
  const texts = [summary, ...steps.map(({ says = '' }) => says), ...since.map(({ text }) => text)];
  const sources = citedOrder(texts, pages.sources);
  const player = useRunPlayer(record.steps.length, record.steps.length);
  return (
    <References sources={sources} meanings={pages.meanings}>
      <div class={classNames('page', styles.page)} data-wide>
        <PageHeader
          title="Recorded on real servers"
          isHeading={false}
          back={{ path: '/learn/records/', name: 'Recorded on real servers' }}
        />
        <header class="stack">
          <p class="kicker">{seenOnAndWhen(record)}</p>
          <h1>{record.title}</h1>
          <p class="read">
            <Prose text={record.summary} />
          </p>
          <ChangedSince record={record} />
        </header>
        <ScratchWarning record={record} />
        <Transcript steps={record.steps} player={player} />
        {record.messages && (
          <section>
            <h2>The messages between the servers</h2>
            <Deferred load={loadMessages} props={{ record }} />
          </section>
        )}
        <TryIt commands={record.tryIt} isOpen />
        <Results record={record} />
        <Places places={record.places} />
        {sources.length > 0 && (
          <section>
            <h2>Sources</h2>
            <SourceList sources={sources} />
          </section>
        )}
      </div>
    </References>
  );
}

/** What came out in every pass, and how long things took. */
const Results = ({ record: { facts, times } }: { readonly record: RecordPage }) => (
  <section>
    <h2>What came out each time</h2>
    <ul class={styles.facts}>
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
              <td>{secondsWords(leastMs, mostMs)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    )}
  </section>
);

/** "1.2 to 1.6", or "0.005 to 0.016" for times below a tenth of a second */
function secondsWords(leastMs: number, mostMs: number): string {
  const digits = leastMs < 100 ? 3 : 1;
  const [least, most] = [leastMs, mostMs].map((ms) => (ms / 1000).toFixed(digits));
  return least === most ? `${least}` : `${least} to ${most}`;
}

function Places({ places }: Pick<RecordPage, 'places'>) {
  if (places.length === 0) return null;
  return (
    <section>
      <h2>Where the course explains it</h2>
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
