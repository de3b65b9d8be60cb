import type { ComponentChildren } from 'preact';
import type { FamilySummary, ModuleSummary, RecordSummary } from '#content/compiled.ts';
import type { Concept, Source } from '#content/track.ts';
import { Prose } from '#figures/prose.tsx';
import { newConcept } from '#scheduling/concept-memory.ts';
import { href } from '#services/device/navigation-service.ts';
import { Disclosure } from '#ui/controls/disclosure.tsx';
import { LinkRow } from '#ui/controls/link-row.tsx';
import { Sheet } from '#ui/layout/sheet.tsx';
import { SourceList } from '#ui/text/source-list.tsx';
import { classNames } from '#ui/styles/class-names.ts';
import { citedOrder } from '#features/reading/cited-order.ts';
import { MemoryNode } from '#features/memory/memory-node.tsx';
import { memoryWords } from '#features/memory/memory-words.ts';
import { PageHeader } from '#features/page/page-header.tsx';
import { PuzzleLinks } from '#features/reading/puzzle-links.tsx';
import { ReferenceLinks } from '#features/reading/reference-links.tsx';
import { References } from '#features/reading/references.tsx';
import type { Screen } from '#features/page/screen.ts';
import { StorageNotice } from '#features/saving/storage-notice.tsx';
import { ConceptCards } from './concept-cards.tsx';
import { createConceptModel } from './concept-model.ts';
import styles from './concept-screen.module.css';
import { KeepConcept } from './keep-concept.tsx';
import { useWatched } from '#features/page/screen-model.ts';
import { WORD_GAP } from '#ui/text/word-gap.ts';

interface ConceptData {
  readonly concept: Concept;
  readonly module: ModuleSummary | undefined;
  /** All modules, which are needed to link to the sections that teach the concept. */
  readonly modules: readonly ModuleSummary[];
  readonly below: readonly Concept[];
  /** Names of all concepts by id. */
  readonly names: Readonly<Record<string, string>>;
  /** In the order in which they are cited. */
  readonly sources: readonly Source[];
  /** Runs on real servers that show the concept. */
  readonly records: readonly RecordSummary[];
  /** Whether the concept has cards that the learner could add to the reviews. */
  readonly hasCards: boolean;
  /** The families that practise the concept, one of its cards, or a concept below it. */
  readonly drills: readonly FamilySummary[];
}

export const conceptScreen: Screen<ConceptData> = {
  load: async ({ concept: id }, content) => {
    const [{ concepts, sources, records }, { modules }, { cards, drills }] = await Promise.all([
      content.concepts(),
      content.track(),
      content.deck(),
    ]);
    const concept = concepts.find((each) => each.id === id);
    const isPractisedBy = (family: FamilySummary) =>
      family.concept === id ||
      cards.some((card) => card.concept === id && family.cards.includes(card.id)) ||
      concepts.some((each) => each.id === family.concept && each.below === id);
    return (
      concept && {
        concept,
        module: modules.find((each) => each.id === concept.module),
        modules,
        below: concepts.filter((each) => each.below === id),
        names: Object.fromEntries(concepts.map((each) => [each.id, each.name])),
        sources: citedOrder([concept.explanation, concept.lookAlikes, concept.sources], sources),
        records: records.filter(({ id: record }) => concept.records?.includes(record)),
        drills: drills.filter(isPractisedBy),
        hasCards: cards.some((card) => card.concept === id),
      }
    );
  },
  title: ({ concept }) => concept.name,
  View: ConceptView,
};

function ConceptView({ data }: { readonly data: ConceptData }) {
  const { concept, module, sources } = data;
  const model = useWatched((services) => createConceptModel(services, concept));
  const memory = model.state.value?.memory;
  return (
    <References sources={sources}>
      <div class={classNames('page', styles.page)} data-hue={module?.hue}>
        <PageHeader title="Concepts" isHeading={false} back={{ path: '/concepts/', name: 'Concepts' }} />
        <Head data={data}>
          {data.hasCards && (
            <a class={styles.remembered} href="#your-memory">
              <MemoryNode memory={memory ?? newConcept} />
              Your memory{WORD_GAP}
              <span class="kicker end">{memory && memoryWords(memory)}</span>
            </a>
          )}
        </Head>
        {concept.explanation.map(({ id, text }) => (
          <Prose as="p" key={id} id={id} class={`read ${styles.paragraph}`} text={text} />
        ))}
        <LookAlikes data={data} />
        <Below data={data} />
        <Records records={data.records} />
        {data.hasCards && (
          <div id="your-memory" class={`stack roomy ${styles.memory}`} tabIndex={-1}>
            <ConceptCards model={model} modules={data.modules} />
          </div>
        )}
        <ConceptDrills drills={data.drills} />
        <PuzzleLinks title="Puzzles" concept={concept.id} />
        <ReferenceLinks of={{ concept: concept.id }} />
        <InCheck module={module} items={model.items.value} />
        {sources.length > 0 && (
          <section class="stack">
            <h2>Sources</h2>
            <SourceList sources={sources} />
          </section>
        )}
        <StorageNotice error={model.error.value} onRetry={() => void model.retry()} />
        {data.hasCards && <KeepConcept model={model} />}
      </div>
    </References>
  );
}

function Head({
  data: { concept, module, names },
  children,
}: {
  readonly data: ConceptData;
  readonly children: ComponentChildren;
}) {
  return (
    <header class={`stack ${styles.head}`}>
      <p class="kicker">
        {concept.isKey && 'Key concept · '}
        {module && <a href={href(`/learn/${module.id}/`)}>{`${module.id} ${module.title}`}</a>}
      </p>
      <h1 tabIndex={-1}>{concept.name}</h1>
      <Prose as="p" class={styles.meaning} text={concept.meaning} />
      {concept.below !== undefined && (
        <p class="quiet">
          Listed under <a href={href(`/concepts/${concept.below}/`)}>{names[concept.below] ?? concept.below}</a>
        </p>
      )}
      {concept.aliases.length > 0 && <p class="quiet">Also: {concept.aliases.join(', ')}</p>}
      {children}
    </header>
  );
}

function LookAlikes({ data: { concept, names } }: { readonly data: ConceptData }) {
  if (concept.lookAlikes.length === 0) return null;
  return (
    <section class="stack">
      <h2>Often confused with</h2>
      <dl class={`named ${styles.lookAlikes}`}>
        {concept.lookAlikes.map(({ concept: other, difference }) => (
          <div key={other}>
            <dt>
              <a href={href(`/concepts/${other}/`)}>{names[other] ?? other}</a>
            </dt>
            <Prose as="dd" text={difference} />
          </div>
        ))}
      </dl>
    </section>
  );
}

/** Of more related concepts than this, only the first are shown until the reader asks for the rest. */
const SHOWN_RELATED = 6;

function Below({ data: { below } }: { readonly data: ConceptData }) {
  if (below.length === 0) return null;
  const shown = below.length > SHOWN_RELATED + 2 ? SHOWN_RELATED : below.length;
  const chips = (concepts: readonly Concept[]) => (
    <ul class="chips">
      {concepts.map(({ id, name }) => (
        <li key={id}>
          <a href={href(`/concepts/${id}/`)}>{name}</a>
        </li>
      ))}
    </ul>
  );
  return (
    <section class="stack">
      <h2>Related concepts</h2>
      {chips(below.slice(0, shown))}
      {below.length > shown && (
        <Disclosure summary={`${below.length - shown} more`}>{chips(below.slice(shown))}</Disclosure>
      )}
    </section>
  );
}

function Records({ records }: Pick<ConceptData, 'records'>) {
  if (import.meta.env.WITHOUT_LAB || records.length === 0) return null;
  return (
    <section>
      <h2>Seen on real servers</h2>
      <Sheet tone="list">
        {records.map(({ id, title, system }) => (
          <LinkRow key={id} href={href(`/learn/records/${id}/`)} end={system}>
            {title}
          </LinkRow>
        ))}
      </Sheet>
    </section>
  );
}

function InCheck({ module, items }: { readonly module: ModuleSummary | undefined; readonly items: number }) {
  if (!module || items === 0) return null;
  return (
    <section class="stack">
      <h2>In the check</h2>
      <p>
        {items === 1 ? 'One question asks' : `${items} questions ask`} about it in{' '}
        <a href={href(`/check/${module.id}/`)}>the check for {module.id}</a>. Each attempt picks ten questions.
      </p>
    </section>
  );
}

function ConceptDrills({ drills }: { readonly drills: readonly FamilySummary[] }) {
  if (drills.length === 0) return null;
  return (
    <section class="stack">
      <h2>Drills</h2>
      <Sheet tone="list">
        {drills.map(({ id, title }) => (
          <LinkRow key={id} href={href(`/practise/drills/${id}/`)}>
            {title}
          </LinkRow>
        ))}
      </Sheet>
    </section>
  );
}
