import type { VNode } from 'preact';
import { CAME_FROM, href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { StudyFrame } from '#view/ui/layout/study-frame.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { IconButton } from '#view/ui/controls/icon-button.tsx';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { Footer } from '#view/ui/layout/footer.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { useScreenModel } from '#view/features/page/screen-model.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { ReferencesProvider } from '#view/features/reading/references-provider.tsx';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { describeDueCards, getMainAction } from './concept-action.ts';
import { ConceptCards } from './concept-cards.tsx';
import { loadConcept, type ConceptData } from './concept-data.ts';
import { ConceptDetails } from './concept-details.tsx';
import { createConceptModel, type ConceptState } from './concept-model.ts';
import styles from './concept-screen.module.css';
import { KeyConceptCard } from '#view/features/reading/key-concept-card.tsx';
import { Prose } from '#view/figures/prose.tsx';
import { MasteryPanel, MasteryPanelPlaceholder } from './mastery-panel.tsx';
import { useSwipe } from './use-swipe.ts';

const BACK_LINK = { path: '/concepts/', name: 'Key concepts' };

export const conceptScreen: Screen<ConceptData> = {
  isFocused: true,
  load: loadConcept,
  title: ({ concept }) => concept.name,
  View: ConceptView,
};

function ConceptView({ data }: { readonly data: ConceptData }) {
  const { concept, module, questions, sources } = data;
  const paging = useConceptPaging(data);
  const model = useScreenModel((services) => createConceptModel(services, concept));
  const state = model.state.value;
  const { navigation } = useServices();
  // A review or a cram round finds its way back through `from` in its card filter. A section has no filter, so record
  // the origin in its history entry.
  const onOpenLesson = (): void => navigation.setNextEntryState(CAME_FROM, 'concept');
  return (
    <ReferencesProvider sources={sources}>
      <StudyFrame
        class={styles.page}
        hue={module?.hue}
        header={
          <PageHeader
            title={concept.isKey ? BACK_LINK.name : 'Glossary'}
            isHeading={false}
            back={BACK_LINK}
            end={paging.buttons}
          />
        }
      >
        {concept.isKey ? (
          <div {...paging.swipe}>
            <KeyConceptCard
              concept={concept}
              questions={questions.filter(({ id }) => id === concept.question)}
              heading="h1"
            />
          </div>
        ) : (
          <GlossaryDefinition {...data} />
        )}
        {concept.isKey && !state && !model.error.value && <MasteryPanelPlaceholder />}
        {state?.mastery && state.mastery.parts.length > 0 && (
          <MasteryPanel
            mastery={state.mastery}
            standing={state.collection.studyRows}
            cardList={<ConceptCards concept={concept} model={model} />}
            onOpenLesson={onOpenLesson}
          />
        )}
        <ConceptDetails data={data} model={model} />
        <StorageNotice error={model.error.value} onRetry={() => void model.retry()} />
        {state && <MainButton state={state} onOpenLesson={onOpenLesson} />}
      </StudyFrame>
    </ReferencesProvider>
  );
}

/**
 * Lets the learner page through the key concepts, wrapping around at either end. Paging doesn't add history entries, so
 * Back leaves the concept cards in one step.
 */
function useConceptPaging({ concept, keyConcepts }: ConceptData): {
  readonly buttons: VNode | false;
  readonly swipe: ReturnType<typeof useSwipe>;
} {
  const { navigation } = useServices();
  const index = keyConcepts.findIndex(({ id }) => id === concept.id);
  const getNeighbour = (offset: number) => keyConcepts.at((index + offset) % keyConcepts.length) ?? concept;
  const goToNeighbour = (offset: number): void => {
    // Carry over the page that the learner came from, so that the next concept can still lead back to it.
    const cameFrom = navigation.entryState(CAME_FROM);
    if (cameFrom) navigation.setNextEntryState(CAME_FROM, cameFrom);
    navigation.replace(`/concepts/${getNeighbour(offset).id}/`);
  };
  useShortcuts(concept.isKey ? { ArrowLeft: () => goToNeighbour(-1), ArrowRight: () => goToNeighbour(1) } : {});
  const buttons = concept.isKey && keyConcepts.length > 1 && (
    <span class={styles.turn}>
      <IconButton icon="back" label={`Previous: ${getNeighbour(-1).name}`} onClick={() => goToNeighbour(-1)} />
      <span>
        {index + 1} of {keyConcepts.length}
      </span>
      <IconButton icon="back" label={`Next: ${getNeighbour(1).name}`} onClick={() => goToNeighbour(1)} />
    </span>
  );
  return { buttons, swipe: useSwipe(goToNeighbour) };
}

interface MainButtonProps {
  readonly state: ConceptState;
  readonly onOpenLesson: () => void;
}

function MainButton({ state, onOpenLesson }: MainButtonProps): VNode | null {
  const action = getMainAction(state);
  const dueText = describeDueCards(state, action);
  if (!action) {
    const isWaiting = state.mastery && state.mastery.status !== 'mastered' && state.mastery.parts.length > 0;
    return isWaiting ? (
      <Footer isOneRow>
        <p class="quiet">You’ve done what you can today. {dueText || 'The rest can only count on a later day.'}</p>
      </Footer>
    ) : null;
  }
  return (
    <Footer isOneRow hint={dueText}>
      {/* Cramming doesn't complete any part, so it isn't presented as the next step. */}
      <Button
        variant={action.kind === 'cram' ? 'plain' : 'go'}
        href={href(action.path)}
        onClick={action.kind === 'section' ? onOpenLesson : undefined}
      >
        {action.label}
      </Button>
    </Footer>
  );
}

/**
 * The header of a glossary term's page. It has no drawing, because the drawing in the term's lesson may show the
 * opposite idea.
 */
function GlossaryDefinition({ concept, module, names }: ConceptData): VNode {
  const { name, meaning, below: parentId = '' } = concept;
  return (
    <header class={`stack ${styles.head}`}>
      <p class="kicker">{module && <a href={href(`/learn/${module.id}/`)}>{`${module.id} ${module.title}`}</a>}</p>
      <h1 tabIndex={-1}>{name}</h1>
      <Prose as="p" class={styles.meaning} text={meaning} />
      <p class="quiet">
        Listed under <a href={href(`/concepts/${parentId}/`)}>{names[parentId] ?? parentId}</a>
      </p>
    </header>
  );
}
