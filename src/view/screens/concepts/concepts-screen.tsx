import { useMemo, useState } from 'preact/hooks';
import { counted } from '#base/counted.ts';
import type { ModuleSummary } from '#content/compiled.ts';
import type { Concept } from '#content/track.ts';
import { href } from '#services/device/navigation-service.ts';
import { EmptyState } from '#ui/layout/empty-state.tsx';
import { Button } from '#ui/controls/button.tsx';
import { announce } from '#ui/layout/live-region.tsx';
import { classNames } from '#ui/styles/class-names.ts';
import { FindField } from '#features/page/find-field.tsx';
import { PageHeader } from '#features/page/page-header.tsx';
import type { Screen } from '#features/page/screen.ts';
import { ConceptEntry } from './concept-entry.tsx';
import { createConceptsModel, type ConceptsState } from './concepts-model.ts';
import styles from './concepts-screen.module.css';
import { byLetter, matching } from './glossary.ts';
import { useWatched } from '#features/page/screen-model.ts';

interface ConceptsData {
  readonly concepts: readonly Concept[];
  readonly modules: readonly ModuleSummary[];
}

export const conceptsScreen: Screen<ConceptsData> = {
  load: async (_params, content) => {
    const [{ concepts }, { modules }] = await Promise.all([content.concepts(), content.track()]);
    return { concepts, modules };
  },
  title: () => 'Concepts',
  View: ConceptsView,
};

function ConceptsView({ data: { concepts, modules } }: { readonly data: ConceptsData }) {
  const model = useWatched(createConceptsModel);
  const [query, setQuery] = useState('');
  const found = useMemo(() => matching(concepts, query), [concepts, query]);
  const find = (words: string) => {
    setQuery(words);
    announce(counted(matching(concepts, words).length, 'concept'));
  };
  const isFiltered = query.trim() !== '';
  return (
    <div class={classNames('page', styles.page)}>
      <PageHeader title="Concepts" back={{ path: '/learn/', name: 'Learn' }} />
      <FindField
        label="Find a concept"
        value={query}
        onInput={find}
        count={isFiltered ? `${found.length} of ${concepts.length}` : undefined}
      />
      <KeyConcepts found={found} modules={modules} state={model.state.value} />
      <Glossary found={found} all={concepts} modules={modules} state={model.state.value} />
      {found.length === 0 && <NothingFound query={query} />}
    </div>
  );
}

interface KeyConceptsProps {
  readonly found: readonly Concept[];
  readonly modules: readonly ModuleSummary[];
  /** `null` until the log has been read. */
  readonly state: ConceptsState | null;
}

function KeyConcepts({ found, modules, state }: KeyConceptsProps) {
  const keys = found.filter(({ isKey }) => isKey);
  if (keys.length === 0) return null;
  return (
    <section class="stack loose">
      <h2>Key concepts</h2>
      {modules.map(({ id, title, hue }) => {
        const own = keys.filter(({ module }) => module === id);
        if (own.length === 0) return null;
        return (
          <section key={id} class="stack" data-hue={hue}>
            <h3 class="kicker">
              {id} {title}
            </h3>
            <ul class="box lines">
              {own.map((concept) => (
                <ConceptEntry
                  key={concept.id}
                  concept={concept}
                  memory={state?.memories.get(concept.id)}
                  isKept={state?.kept.has(concept.id)}
                />
              ))}
            </ul>
          </section>
        );
      })}
    </section>
  );
}

interface GlossaryProps extends KeyConceptsProps {
  readonly all: readonly Concept[];
}

function Glossary({ found, all, modules, state }: GlossaryProps) {
  const letters = byLetter(found.filter(({ isKey }) => !isKey));
  const names = new Map(all.map(({ id, name }) => [id, name]));
  const hues = new Map(modules.map(({ id, hue }) => [id, hue]));
  if (letters.length === 0) return null;
  return (
    <section class="stack loose">
      <h2>Glossary</h2>
      {letters.map(({ letter, concepts }) => (
        <section key={letter} class={styles.letter}>
          <h3>{letter}</h3>
          <ul class="lines">
            {concepts.map((concept) => (
              <ConceptEntry
                key={concept.id}
                concept={concept}
                hue={hues.get(concept.module)}
                below={concept.below && names.get(concept.below)}
                memory={state?.memories.get(concept.id)}
                isKept={state?.kept.has(concept.id)}
              />
            ))}
          </ul>
        </section>
      ))}
    </section>
  );
}

function NothingFound({ query }: { readonly query: string }) {
  return (
    <EmptyState
      title="No matching concepts"
      action={<Button href={href(`/search/?q=${encodeURIComponent(query.trim())}`)}>Search the whole course</Button>}
    >
      No name or definition contains “{query.trim()}”, but the lessons might.
    </EmptyState>
  );
}
