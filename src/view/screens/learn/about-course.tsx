import type { ComponentChildren } from 'preact';
import { formatCount } from '#base/plural.ts';
import type { TrackFrontPage, TrackIndex } from '#content/compiled.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Prose } from '#view/figures/prose.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { FurtherReading } from '#view/features/reading/further-reading.tsx';
import { CollapsibleRow, RowList } from '#view/features/page/collapsible-row.tsx';
import styles from './learn-screen.module.css';

interface AboutCourseProps {
  /** The course's outline. */
  readonly index: TrackIndex;
  /** The course's introductory text and sources. */
  readonly front: TrackFrontPage;
}

/** Background information about the course, in one collapsible row. */
export function AboutCourse({ index, front }: AboutCourseProps) {
  // In `track`, `exactly` elaborates on `difficulties`, `recap` lists prerequisites, and `leadsTo` lists follow-on
  // topics.
  const { track } = front;
  const hasNextSteps = track.leadsTo.length > 0;
  return (
    <RowList>
      <CollapsibleRow
        title="About this course"
        end={track.books.length > 0 && track.papers.length > 0 ? 'books, papers' : undefined}
      >
        <p class="quiet">
          {track.subtitle && `${track.subtitle} · `}
          {formatCount(index.modules.length, 'module')} · about {formatCourseLength(index.minutes)}
        </p>
        <Paragraphs texts={track.opening} />
        {track.quote && (
          <blockquote class={styles.quote}>
            <p>{track.quote.text}</p>
            <footer class="quiet">{track.quote.by}</footer>
          </blockquote>
        )}
        {track.difficulties.length + track.exactly.length > 0 && (
          <TitledSection title="Why it’s hard">
            <DefinitionList entries={track.difficulties} />
            <Paragraphs texts={track.exactly} />
          </TitledSection>
        )}
        {(hasNextSteps || index.modules.some(({ topics }) => topics.length > 0)) && (
          <TitledSection title="Learning path">
            <ol class={styles.stops}>
              <li class="kicker quiet">{track.path.start}</li>
              {index.modules.map(({ id, title, hue, topics }) => (
                <li key={id} data-hue={hue}>
                  <b>
                    {id} {title}
                  </b>
                  <p class="quiet">{topics.join(' · ')}</p>
                </li>
              ))}
              <li class="kicker quiet">{track.path.end}</li>
            </ol>
            {hasNextSteps && <h3>Next steps</h3>}
            <DefinitionList entries={track.leadsTo.toSorted((a, b) => Number(b.isOnPath) - Number(a.isOnPath))} />
          </TitledSection>
        )}
        {(track.recap.length > 0 || track.recapIntro) && (
          <TitledSection title={track.recapTitle ?? 'Prerequisites'}>
            {track.recapIntro !== undefined && <Prose as="p" class="quiet" text={track.recapIntro} />}
            <DefinitionList entries={track.recap} />
          </TitledSection>
        )}
        <Readings title="Books" readings={track.books} front={front} />
        <Readings title="Papers" readings={track.papers} front={front} />
        {front.records > 0 && <Button href={href('/learn/records/')}>Recorded on real servers</Button>}
      </CollapsibleRow>
    </RowList>
  );
}

const TitledSection = ({ title, children }: { readonly title: string; readonly children: ComponentChildren }) => (
  <section class="stack roomy">
    <h3>{title}</h3>
    {children}
  </section>
);

/** Uses minutes for a course that takes under an hour, and otherwise hours, rounded to the nearest half. */
const formatCourseLength = (minutes: number): string =>
  minutes < 60 ? formatCount(minutes, 'minute') : formatCount(Math.round(minutes / 30) / 2, 'hour');

const Paragraphs = ({ texts }: { readonly texts: readonly string[] }) => (
  <>
    {texts.map((text) => (
      <Prose key={text} as="p" class="read" text={text} />
    ))}
  </>
);

interface Definition {
  readonly id: string;
  readonly name: string;
  readonly text: string;
  /** How a follow-on topic builds on this course. */
  readonly builds?: string | undefined;
}

function DefinitionList({ entries }: { readonly entries: readonly Definition[] }) {
  if (entries.length === 0) return null;
  return (
    <dl class="named">
      {entries.map(({ id, name, text, builds }) => (
        <div key={id}>
          <dt>{name}</dt>
          <Prose as="dd" text={text} />
          {builds !== undefined && <Prose as="dd" text={builds} />}
        </div>
      ))}
    </dl>
  );
}

interface ReadingsProps {
  readonly title: string;
  readonly readings: readonly { source: string; text: string }[];
  readonly front: TrackFrontPage;
}

function Readings({ title, readings, front }: ReadingsProps) {
  if (readings.length === 0) return null;
  return (
    <section class="stack" id={title.toLowerCase()}>
      <h3>{title}</h3>
      <FurtherReading readings={readings} sources={front.sources} />
    </section>
  );
}
