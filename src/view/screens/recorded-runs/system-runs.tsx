import type { VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import type { Drawings, RecordPage } from '#content/compiled.ts';
import type { CoverDrawing } from '#content/figures/drawing.ts';
import { Prose } from '#view/figures/prose.tsx';
import { href } from '#device/services/browser/navigation-service.ts';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { Banner } from '#view/ui/drawing/banner.tsx';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import type { Hue } from '#view/ui/styles/hue.ts';
import styles from './system-runs.module.css';

interface SystemRunsProps {
  readonly system: RecordPage['system'];
  readonly runs: readonly RecordPage[];
  readonly drawings: Drawings;
  /** Whether the runs are search results. If so, the list is expanded and includes their summaries. */
  readonly isFiltered: boolean;
}

const SYSTEM_HUES: Record<RecordPage['system'], Hue> = {
  etcd: 'indigo',
  PostgreSQL: 'teal',
  Redis: 'teal',
  ZooKeeper: 'indigo',
};

/** A collapsible list of the runs that were recorded on one system. */
export function SystemRuns({ system, runs, drawings, isFiltered }: SystemRunsProps): VNode {
  const drawing = findSystemDrawing(system, drawings);
  const versions = [...new Set(runs.map(({ version }) => version))].sort();
  const header = (
    <>
      {drawing && (
        <Banner>
          <DrawingView drawing={drawing} isDecorative />
        </Banner>
      )}
      <hgroup>
        <p class="kicker">{formatCount(runs.length, 'run')}</p> <h2>{system}</h2>{' '}
        <p class="quiet">{versions.join(' and ')}</p>
      </hgroup>
    </>
  );
  return (
    <section class={`box ${styles.system}`} data-hue={SYSTEM_HUES[system]}>
      <Disclosure summary={header} isOpen={isFiltered}>
        <ul class="lines">
          {runs.map(({ id, title, summary }) => (
            <li key={id} class="entry">
              <a href={href(`/learn/records/${id}/`)}>{title}</a>
              {isFiltered && <Prose as="p" class="quiet" text={summary} />}
            </li>
          ))}
        </ul>
      </Disclosure>
    </section>
  );
}

/** Returns the drawing for the system's design model, or else for a section that's named after the system. */
function findSystemDrawing(system: string, drawings: Drawings): CoverDrawing | undefined {
  const id = system.toLowerCase();
  return drawings[`design:${id}`] ?? Object.entries(drawings).find(([key]) => key.startsWith(`section:${id}`))?.[1];
}
