import type { ComponentChildren } from 'preact';
import { PROMPT_MINUTES } from '#study/planner/explain-prompts.ts';
import { findPart } from '#study/progress/mastery/mastery.ts';
import { Prose } from '#view/figures/prose.tsx';
import { href } from '#device/services/browser/navigation-service.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { SourceList } from '#view/ui/text/source-list.tsx';
import { EXPLAIN_TITLE, getExplainPath } from '#view/features/explain/explain-paths.ts';
import { CollapsibleRow, RowList } from '#view/features/page/collapsible-row.tsx';
import { Paragraphs } from '#view/features/reading/paragraphs.tsx';
import { ConceptCards } from './concept-cards.tsx';
import { listSections, type ConceptData } from './concept-data.ts';
import type { ConceptModel } from './concept-model.ts';
import { RelatedLinks } from './related-links.tsx';
import styles from './concept-screen.module.css';

interface ConceptProps {
  readonly data: ConceptData;
  readonly model: ConceptModel;
}

/**
 * Everything on a concept's page below its status or definition. The explanation starts collapsed if the concept has a
 * summary, and is the page's main text otherwise.
 */
export function ConceptDetails({ data, model }: ConceptProps) {
  const { concept, childConcepts, sources, hasCards, hasPrompts } = data;
  const mastery = model.state.value?.mastery;
  // A key concept whose cards are all suspended has no row for them in its panel.
  const isInPanel = concept.isKey && (!mastery || findPart(mastery, 'cards') !== undefined);
  const hasDetail = [concept.aliases, concept.explanation, concept.lookAlikes, childConcepts, sources].some(
    ({ length }) => length > 0,
  );
  return (
    <>
      {hasDetail && !concept.summary && (
        <>
          <h2 class="hidden-text">In more detail</h2>
          <ConceptExplanation {...data} />
        </>
      )}
      <RowList>
        {listSections(data, [data.lesson]).map(({ path, title, minutes }) => (
          <LinkRow key={path} href={href(path)} end={`${minutes} min`}>
            Section: {title}
          </LinkRow>
        ))}
        {hasPrompts && (
          <LinkRow href={href(getExplainPath(concept.id))} end={`${PROMPT_MINUTES} min`}>
            {EXPLAIN_TITLE}
          </LinkRow>
        )}
        {hasDetail && concept.summary && (
          <CollapsibleRow title="In more detail">
            <ConceptExplanation {...data} />
          </CollapsibleRow>
        )}
        {hasCards && !isInPanel && (
          <CollapsibleRow title="Cards">
            <ConceptCards concept={concept} model={model} />
          </CollapsibleRow>
        )}
        <RelatedLinks data={data} mastery={mastery} />
      </RowList>
    </>
  );
}

const Subsection = ({ title, children }: { readonly title: string; readonly children: ComponentChildren }) => (
  <section class="stack">
    <h3>{title}</h3>
    {children}
  </section>
);

function ConceptExplanation({
  concept: { explanation, aliases, lookAlikes },
  childConcepts,
  names,
  sources,
}: ConceptData) {
  const renderConceptLink = (id: string) => <a href={href(`/concepts/${id}/`)}>{names[id] ?? id}</a>;
  return (
    <div class={`prose stack loose ${styles.detail}`}>
      {explanation.map(({ id, text }) => (
        <Paragraphs key={id} id={id} text={text} />
      ))}
      {aliases.length > 0 && <p class="quiet">Also: {aliases.join(', ')}</p>}
      {lookAlikes.length > 0 && (
        <Subsection title="Often confused with">
          <dl class={`named ${styles.lookAlikes}`}>
            {lookAlikes.map(({ concept: lookAlikeId, difference }) => (
              <div key={lookAlikeId}>
                <dt>{renderConceptLink(lookAlikeId)}</dt>
                <Prose as="dd" class="read" text={difference} />
              </div>
            ))}
          </dl>
        </Subsection>
      )}
      {childConcepts.length > 0 && (
        <Subsection title="Related concepts">
          <ul class="chips">
            {childConcepts.map(({ id }) => (
              <li key={id}>{renderConceptLink(id)}</li>
            ))}
          </ul>
        </Subsection>
      )}
      {sources.length > 0 && (
        <Subsection title="Sources">
          <SourceList sources={sources} />
        </Subsection>
      )}
    </div>
  );
}
