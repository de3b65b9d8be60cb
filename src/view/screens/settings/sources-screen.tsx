import { formatCount } from '#base/plural.ts';
import type { TrackFrontPage } from '#content/compiled.ts';
import type { Source } from '#content/reference/source.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { SourceLine } from '#view/ui/text/source-line.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import { formatIsoAsFullDate } from '#view/features/formatting/format-date.ts';
import { WORD_SEPARATOR } from '#view/ui/text/word-separator.ts';
import styles from './sources-screen.module.css';

export const sourcesScreen: Screen<TrackFrontPage> = {
  load: (_params, content) => content.front(),
  title: () => 'Sources and licence',
  View: SourcesView,
};

/**
 * Each kind of source with its heading. First-hand accounts come first, and descriptions of other people's work last.
 */
const sourceKinds: readonly (readonly [Source['kind'], string])[] = [
  ['paper', 'Papers'],
  ['postmortem', 'Post-mortems'],
  ['bug-report', 'Bug reports'],
  ['documentation', 'Documentation'],
  ['book', 'Books'],
  ['talk', 'Talks'],
  ['article', 'Articles'],
];

const provenanceLabels: Readonly<Record<Source['provenance'], string>> = {
  primary: 'primary',
  secondary: 'not re-read here',
};

function SourcesView({ data: { sources } }: { readonly data: TrackFrontPage }) {
  const groups = sourceKinds
    .map(([kind, name]) => ({
      kind,
      name,
      groupSources: sources.filter((source) => source.kind === kind).sort(compareByAuthor),
    }))
    .filter(({ groupSources }) => groupSources.length > 0);
  return (
    <div class="page">
      <PageHeader title="Sources and licence" back={{ path: '/you/settings/', name: 'Settings' }} />
      {sources.length > 0 && (
        <p class="read">
          The course draws on {formatCount(sources.length, 'source')}. <b>Primary</b> means a first-hand account that we
          read ourselves. <b>Not re-read here</b> means that we could not access it, and its note says what we used
          instead.
        </p>
      )}
      {sources.length > 0 && (
        <nav class={styles.contents} aria-label="Source types">
          {groups.map(({ kind, name, groupSources }) => (
            <a key={kind} href={`#${kind}`}>
              <span>
                {name}
                {WORD_SEPARATOR}
              </span>
              <span class="quiet">{groupSources.length}</span>
            </a>
          ))}
          <a href="#licence">
            <span>Licence</span>
          </a>
        </nav>
      )}
      {groups.map(({ kind, name, groupSources }) => (
        <section key={kind} id={kind} class={`stack ${styles.group}`}>
          <h2 class="subhead">{name}</h2>
          <ul class="lines">
            {groupSources.map((source) => (
              <li key={source.id}>
                <p class="read">
                  <SourceLine source={source} />
                </p>
                <Disclosure
                  summary={
                    <>
                      <span class={styles.provenance}>{provenanceLabels[source.provenance]}</span> How we checked it
                    </>
                  }
                >
                  <p class="quiet">
                    Checked {formatIsoAsFullDate(source.checked)}. {source.note}
                  </p>
                </Disclosure>
              </li>
            ))}
          </ul>
        </section>
      ))}
      <Licence hasSources={sources.length > 0} />
    </div>
  );
}

const compareByAuthor = (a: Source, b: Source): number =>
  a.author.localeCompare(b.author, 'en') || a.year - b.year || a.title.localeCompare(b.title, 'en');

function Licence({ hasSources }: { readonly hasSources: boolean }) {
  return (
    <section id="licence" class={`stack ${styles.group}`}>
      <h2 class="subhead">Licence</h2>
      <p class="read">
        Quorum is free software under the MIT licence: you can use, change and share it as long as you keep the
        copyright notice.{hasSources && ' The sources belong to their authors; the course only cites them.'}
      </p>
      <p class="read">
        Quorum includes open-source libraries and a font, which have their own licences. You need to be online to open
        the{' '}
        <a href={href('/licences.txt')} target="_blank" rel="noreferrer">
          full licence texts
        </a>
        .
      </p>
    </section>
  );
}
