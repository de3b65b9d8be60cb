import { capitalise } from '#base/capitalise.ts';
import type { Drawings, OutageSummary, ModuleSummary } from '#content/compiled.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { listOutages } from '#study/progress/course/outages.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { Tile } from '#view/ui/drawing/tile.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { useProgress } from '#view/features/page/use-progress.ts';
import type { Screen } from '#view/features/page/screen.ts';
import styles from './outages-screen.module.css';

interface OutagesData {
  /** The course's outages. */
  readonly incidents: readonly OutageSummary[];
  readonly modules: readonly ModuleSummary[];
  readonly drawings: Drawings;
}

export const outagesScreen: Screen<OutagesData> = {
  load: async (_params, content) => {
    const [{ incidents }, { modules }, drawings] = await Promise.all([
      content.deck(),
      content.track(),
      content.drawings(),
    ]);
    return { incidents, modules, drawings };
  },
  title: () => 'Real outages',
  View: OutagesView,
};

function OutagesView({ data: { incidents, modules, drawings } }: { readonly data: OutagesData }) {
  // A finished outage has a prompt row.
  const { value: prompts = [] } = useProgress(({ progress }) => progress.rows('prompt'), { kinds: ['prompt'] });
  return (
    <div class={`page ${styles.page}`} data-columns>
      <PageHeader title="Real outages" back={{ path: '/practise/', name: 'Practise' }} />
      <p class="quiet">
        {incidents.length > 0
          ? 'Each is retold from its published report. You are on call, so look at the evidence and decide what to do.'
          : 'This course has no outages.'}
      </p>
      <ul class={styles.outages}>
        {listOutages(incidents, prompts).map(({ id, path, title, summary, module, isDone }) => {
          const { who, what } = splitTitle(title);
          return (
            <li key={id}>
              <Tile
                href={href(path)}
                hue={modules.find((candidate) => candidate.id === module)?.hue}
                layout="above"
                picture={<DrawingView drawing={drawings[`incident:${id}`]} isDecorative />}
                kicker={[who, isDone && '✓ finished'].filter(Boolean).join(' · ')}
                title={what}
                note={markupToPlainText(summary)}
              />
            </li>
          );
        })}
      </ul>
    </div>
  );
}

/**
 * Splits a title such as "Acme, 2020: a full disk" into who and when (before the colon) and what happened (after it).
 */
function splitTitle(title: string): { readonly who: string | undefined; readonly what: string } {
  const [, who, what = title] = /^(.+?): (.+)$/.exec(title) ?? [];
  return { who, what: capitalise(what) };
}
