import type { Drawings, OutageSummary, ModuleSummary } from '#content/compiled.ts';
import { plainText } from '#content/markup.ts';
import { outagesOf } from '#progress/outages.ts';
import { href } from '#services/device/navigation-service.ts';
import { DrawingView } from '#ui/drawing/drawing-view.tsx';
import { Tile } from '#ui/drawing/tile.tsx';
import { partsOfTitle } from '#features/outages/outage-title.ts';
import { watchPrompts } from '#features/outages/watch-prompts.ts';
import { PageHeader } from '#features/page/page-header.tsx';
import { useWatched } from '#features/page/screen-model.ts';
import type { Screen } from '#features/page/screen.ts';
import styles from './outages-screen.module.css';

interface OutagesData {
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

/** The same page at the address that it had as the list of the design models' incidents. */
export const incidentsScreen: Screen<OutagesData> = { ...outagesScreen, title: () => 'Incidents' };

function OutagesView({ data: { incidents, modules, drawings } }: { readonly data: OutagesData }) {
  const { prompts } = useWatched(watchPrompts).state.value;
  return (
    <div class={`page ${styles.page}`} data-columns>
      <PageHeader title="Real outages" back={{ path: '/practise/', name: 'Practise' }} />
      <p class="quiet">
        {incidents.length > 0
          ? 'Each is retold from its published report. You are on call, so look at the evidence and decide what to do.'
          : 'This course has no outages.'}
      </p>
      <ul class={styles.outages}>
        {outagesOf(incidents, prompts ?? []).map(({ id, path, title, summary, module, isDone }) => {
          const { who, what } = partsOfTitle(title);
          return (
            <li key={id}>
              <Tile
                href={href(path)}
                hue={modules.find((each) => each.id === module)?.hue}
                layout="above"
                picture={<DrawingView drawing={drawings[`incident:${id}`]} isDecorative />}
                kicker={[who, isDone && '✓ finished'].filter(Boolean).join(' · ')}
                title={what}
                note={plainText(summary)}
              />
            </li>
          );
        })}
      </ul>
    </div>
  );
}
