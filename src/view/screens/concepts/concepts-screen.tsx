import { useMemo } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import type { ModuleSummary } from '#content/compiled.ts';
import type { Concept } from '#content/reference/concept.ts';
import { computeMastery, type ConceptMastery } from '#study/progress/mastery/mastery.ts';
import type { ConceptRow } from '#study/progress/projections/rows.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { EmptyState } from '#view/ui/layout/empty-state.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { FilterField } from '#view/features/page/filter-field.tsx';
import { useFilterText } from '#view/features/page/list-state.ts';
import { PageHeader } from '#view/features/page/page-header.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import { useCollection } from '#view/features/memory/use-collection.ts';
import { ConceptTile } from '#view/features/modules/concept-tile.tsx';
import { CollapsibleRow, RowList } from '#view/features/page/collapsible-row.tsx';
import { PrintOnly } from '#view/features/print/print-only.tsx';
import { Prose } from '#view/figures/prose.tsx';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { WORD_SEPARATOR } from '#view/ui/text/word-separator.ts';
import type { ConceptsData } from './printed-cards.tsx';
import styles from './concepts-screen.module.css';
import { groupByFirstLetter, filterConcepts } from './glossary.ts';

const loadPrintedCards = async () => (await import('./printed-cards.tsx')).PrintedCards;

export const conceptsScreen: Screen<ConceptsData> = {
  load: async (_params, content) => {
    const [{ concepts, questions }, { modules }] = await Promise.all([content.concepts(), content.track()]);
    return { concepts, questions, modules };
  },
  title: () => 'Key concepts',
  View: ConceptsView,
};

function ConceptsView({ data }: { readonly data: ConceptsData }) {
  const { concepts, modules } = data;
  const collection = useCollection();
  const masteries = useMemo(() => (collection ? computeMastery(collection) : []), [collection]);
  const [query, setQuery] = useFilterText();
  const matches = useMemo(() => filterConcepts(concepts, query), [concepts, query]);
  const search = (newQuery: string) => {
    setQuery(newQuery);
    announce(formatCount(filterConcepts(concepts, newQuery).length, 'concept'));
  };
  const isFiltered = query.trim() !== '';
  const hasQuestions = data.questions.length > 0;
  const glossaryTerms = matches.filter(({ isKey }) => !isKey);
  return (
    <>
      <div class={`page ${styles.page}`} data-columns>
        <PageHeader
          title="Key concepts"
          back={{ path: '/practise/', name: 'Practise' }}
          end={
            <Button variant="quiet" onClick={() => print()}>
              Print<span class="hidden-text"> the cards{hasQuestions && ' and the questions to ask'}</span>
            </Button>
          }
        />
        <FilterField
          label="Find a concept"
          value={query}
          onInput={search}
          count={isFiltered ? `${matches.length} of ${concepts.length}` : undefined}
        />
        <KeyConcepts matches={matches} modules={modules} masteries={masteries} />
        <RowList>
          {!isFiltered && hasQuestions && <LinkRow href={href('/questions/')}>Questions to ask</LinkRow>}
          {glossaryTerms.length > 0 && (
            <CollapsibleRow title="Glossary" end={formatCount(glossaryTerms.length, 'term')} isOpen={isFiltered}>
              <Glossary
                matches={glossaryTerms}
                allConcepts={concepts}
                modules={modules}
                conceptRows={collection?.studyRows.concepts ?? []}
              />
            </CollapsibleRow>
          )}
        </RowList>
        {matches.length === 0 && <NoMatches query={query} />}
      </div>
      <PrintOnly load={loadPrintedCards} props={data} />
    </>
  );
}

interface KeyConceptsProps {
  readonly matches: readonly Concept[];
  readonly modules: readonly ModuleSummary[];
  readonly masteries: readonly ConceptMastery[];
}

function KeyConcepts({ matches, modules, masteries }: KeyConceptsProps) {
  const keyConcepts = matches.filter(({ isKey }) => isKey);
  if (keyConcepts.length === 0) return null;
  return (
    <ul class={styles.keys} aria-label="Key concepts">
      {keyConcepts.map((concept) => {
        const mastery = masteries.find((candidate) => candidate.concept.id === concept.id);
        return (
          <li key={concept.id} data-hue={modules.find(({ id }) => id === concept.module)?.hue}>
            <ConceptTile concept={concept} kicker={`Module ${concept.module}`} mastery={mastery} />
          </li>
        );
      })}
    </ul>
  );
}

interface GlossaryProps extends Omit<KeyConceptsProps, 'masteries'> {
  readonly conceptRows: readonly ConceptRow[];
  /** Every concept, to look up the name of the one that a term is listed under. */
  readonly allConcepts: readonly Concept[];
}

function Glossary({ matches, allConcepts, modules, conceptRows }: GlossaryProps) {
  const addedConceptIds = new Set(conceptRows.filter(({ isKept }) => isKept).map(({ concept }) => concept));
  const names = new Map(allConcepts.map(({ id, name }) => [id, name]));
  const hues = new Map(modules.map(({ id, hue }) => [id, hue]));
  return (
    <div id="glossary" class={styles.glossary} tabIndex={-1}>
      {groupByFirstLetter(matches).map(({ letter, concepts }) => (
        <section key={letter} class={styles.letter}>
          <h3>{letter}</h3>
          <ul class="lines">
            {concepts.map(({ id, name, meaning, module, below: parentId = '' }) => (
              <li key={id} class="entry" data-hue={hues.get(module)}>
                <div class="row">
                  <a href={href(`/concepts/${id}/`)}>{name}</a>
                  {addedConceptIds.has(id) && <span class="quiet">kept</span>}
                </div>
                <p class="quiet">
                  <Prose text={meaning} />
                  <span class={styles.below}>
                    <span class="hidden-text">. Listed under{WORD_SEPARATOR}</span>
                    {names.get(parentId)}
                  </span>
                </p>
              </li>
            ))}
          </ul>
        </section>
      ))}
    </div>
  );
}

function NoMatches({ query }: { readonly query: string }) {
  return (
    <EmptyState
      title="No matching concepts"
      action={<Button href={href(`/search/?q=${encodeURIComponent(query.trim())}`)}>Search the whole course</Button>}
    >
      No name or definition contains “{query.trim()}”, but the sections might.
    </EmptyState>
  );
}
