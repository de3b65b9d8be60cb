/** What a model rests on and what it leaves out. These must stand inside `References` with the design's sources. */
import type { DesignPage } from '#content/compiled.ts';
import { MOST_FAULTS } from '#design/faults.ts';
import { Prose } from '#figures/prose.tsx';
import { Disclosure } from '#ui/controls/disclosure.tsx';
import { Sheet } from '#ui/layout/sheet.tsx';
import { SourceList } from '#ui/text/source-list.tsx';
import styles from './design-screen.module.css';
import { faultCount } from './finding-words.ts';
import { OutageList } from './outage-list.tsx';
import type { Design } from './load-design.ts';

const Bullets = ({ texts }: { readonly texts: readonly string[] }) => (
  <ul class="bullets">
    {texts.map((text) => (
      <Prose key={text} as="li" text={text} />
    ))}
  </ul>
);

/** The folds at the end of a model's page. */
export function ModelNotes({ design: { page, sources } }: { readonly design: Design }) {
  return (
    <div class={`stack ${styles.notes}`}>
      <Sheet tone="list">
        <Disclosure summary="What this model leaves out">
          <Bullets texts={page.leavesOut} />
        </Disclosure>
        <Disclosure summary="Its rules and sources">
          <Bullets texts={page.rules} />
          <SourceList sources={sources} />
        </Disclosure>
      </Sheet>
      <p class="quiet">
        The solver tries every order of events with up to {faultCount(MOST_FAULTS)}. {basisWords(page)}
      </p>
      <OutageList outages={page.outages ?? []} />
    </div>
  );
}

/** Says which version the model follows, and whether anybody has compared it with real servers. */
export function basisWords({ version, restsOn, records }: DesignPage): string {
  if (restsOn === 'protocols')
    return `This model rests on the protocols of the course, and was not compared with real servers. It stands for ${version}.`;
  if (records.length === 0)
    return `This model rests on the documentation of ${version}, and was not compared with real servers.`;
  return `This model follows the documentation of ${version}, and some of its runs were repeated on real servers.`;
}
