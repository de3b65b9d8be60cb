/**
 * Explains what a model is based on and what it leaves out. Render `ModelNotes` inside a `ReferencesProvider` that has
 * the design's sources.
 */
import type { DesignPage } from '#content/compiled.ts';
import { Prose } from '#view/figures/prose.tsx';
import { outagePath } from '#study/progress/course/outages.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import { SourceList } from '#view/ui/text/source-list.tsx';
import styles from './design-screen.module.css';
import type { LoadedDesign } from './load-design.ts';

const Bullets = ({ texts }: { readonly texts: readonly string[] }) => (
  <ul class="bullets">
    {texts.map((text) => (
      <Prose key={text} as="li" text={text} />
    ))}
  </ul>
);

/** The collapsible sections at the end of a model's page. */
export function ModelNotes({ design: { page, sources } }: { readonly design: LoadedDesign }) {
  const { outages = [] } = page;
  return (
    <div class={`stack ${styles.notes}`}>
      <Sheet tone="list">
        <Disclosure summary="What this model leaves out">
          <Bullets texts={page.leavesOut} />
        </Disclosure>
        <Disclosure summary="Rules and sources">
          <Bullets texts={page.rules} />
          <SourceList sources={sources} />
        </Disclosure>
        {outages.length > 0 && (
          <Disclosure summary="Real outages">
            <ul class="lines">
              {outages.map(({ id, title, summary }) => (
                <li key={id} class="entry">
                  <a href={href(outagePath({ id }))}>{title}</a>
                  <Prose as="p" class="quiet" text={summary} />
                </li>
              ))}
            </ul>
          </Disclosure>
        )}
      </Sheet>
      <p class="quiet">{describeModelBasis(page)}</p>
    </div>
  );
}

/** A model that's built on the course's own protocols never counts as compared, even if it has recordings. */
export const wasComparedWithServers = ({ restsOn, records }: DesignPage): boolean =>
  restsOn !== 'protocols' && records.length > 0;

/** Says which version the model follows, and whether it has been compared with real servers. */
export function describeModelBasis(page: DesignPage): string {
  const comparisonClause = wasComparedWithServers(page)
    ? 'some of its runs were reproduced on real servers'
    : 'wasn’t compared with real servers';
  return page.restsOn === 'protocols'
    ? `This model is based on the course’s protocols, and ${comparisonClause}. It represents ${page.version}.`
    : `This model follows the documentation for ${page.version}, and ${comparisonClause}.`;
}
