import type { Drawings, ModuleSummary, QuestionPages } from '#content/compiled.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { Tile } from '#view/ui/drawing/tile.tsx';
import { RowList } from '#view/features/page/collapsible-row.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import styles from '#view/features/page/tile-grid.module.css';
import { DesignReviewTile } from './design-review-tile.tsx';

interface ModelsData {
  readonly pages: QuestionPages;
  readonly modules: readonly ModuleSummary[];
  readonly drawings: Drawings;
}

/** Lists the design models. */
export const modelsScreen: Screen<ModelsData> = {
  load: async (_params, content) => {
    const [pages, { modules }, drawings] = await Promise.all([
      content.questions(),
      content.track(),
      content.drawings(),
    ]);
    return { pages, modules, drawings };
  },
  title: () => 'Test your design',
  View: ({ data: { pages, modules, drawings } }) => (
    <div class="page" data-columns data-hue={modules.at(-1)?.hue}>
      <PageHeader title="Test your design" back={{ path: '/practise/', name: 'Practise' }} />
      <p class="quiet">Enter your settings and search for ways your system can fail. Nothing leaves this device.</p>
      <ul id="models" class={styles.above}>
        {pages.models.map(({ id, title, module }) => (
          <li key={id}>
            <Tile
              href={href(`/design/${id}/`)}
              hue={modules.find((candidate) => candidate.id === module)?.hue}
              layout="above"
              picture={<DrawingView drawing={drawings[`design:${id}`]} isDecorative />}
              title={title}
            />
          </li>
        ))}
      </ul>
      {pages.questions.length > 0 && <DesignReviewTile pages={pages} />}
      {pages.incidents > 0 && (
        <RowList>
          <LinkRow href={href('/outages/')} end={pages.incidents}>
            Real outages
          </LinkRow>
        </RowList>
      )}
    </div>
  ),
};
