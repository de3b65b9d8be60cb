import type { VNode } from 'preact';
import { CAME_FROM, href } from '#device/services/device/navigation-service.ts';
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
import { loadConcept, type ConceptData } from './concept-data.ts';
import { ConceptDetails, type ConceptProps } from './concept-details.tsx';
import { createConceptModel } from './concept-model.ts';
import styles from './concept-screen.module.css';
import { GlossaryDefinition } from './glossary-definition.tsx';
import { KeyConceptCard } from '#view/features/reading/key-concept-card.tsx';
import { useSwipe } from './use-swipe.ts';

const BACK = { path: '/concepts/', name: 'Key concepts' };

export const conceptScreen: Screen<ConceptData> = {
  isFocused: true,
  load: loadConcept,
  title: ({ concept }) => concept.name,
  View: ConceptView,
};

function ConceptView({ data }: { readonly data: ConceptData }) {
  const { concept, module, questions, sources } = data;
  const turning = useTurning(data);
  const model = useScreenModel((services) => createConceptModel(services, concept));
  return (
    <ReferencesProvider sources={sources}>
      <StudyFrame
        class={styles.page}
        hue={module?.hue}
        header={
          <PageHeader
            title={concept.isKey ? BACK.name : 'Glossary'}
            isHeading={false}
            back={BACK}
            end={turning.buttons}
          />
        }
      >
        {concept.isKey ? (
          <div {...turning.swipe}>
            <KeyConceptCard
              concept={concept}
              questions={questions.filter(({ id }) => id === concept.question)}
              heading="h1"
            />
          </div>
        ) : (
          <GlossaryDefinition {...data} />
        )}
        <ConceptDetails data={data} model={model} />
        <StorageNotice error={model.error.value} onRetry={() => void model.retry()} />
        <MainButton model={model} />
      </StudyFrame>
    </ReferencesProvider>
  );
}

/** The first card follows the last. Turning adds no entry to the history, so Back leaves the cards at once. */
function useTurning({ concept, keyConcepts }: ConceptData): {
  readonly buttons: VNode | false;
  readonly swipe: ReturnType<typeof useSwipe>;
} {
  const { navigation } = useServices();
  const at = keyConcepts.findIndex(({ id }) => id === concept.id);
  const neighbour = (by: number) => keyConcepts.at((at + by) % keyConcepts.length) ?? concept;
  const turn = (by: number): void => {
    const cameFrom = navigation.entryState(CAME_FROM);
    if (cameFrom) navigation.setNextEntryState(CAME_FROM, cameFrom);
    navigation.replace(`/concepts/${neighbour(by).id}/`);
  };
  useShortcuts(concept.isKey ? { ArrowLeft: () => turn(-1), ArrowRight: () => turn(1) } : {});
  const buttons = concept.isKey && keyConcepts.length > 1 && (
    <span class={styles.turn}>
      <IconButton icon="back" label={`Previous: ${neighbour(-1).name}`} onClick={() => turn(-1)} />
      <span>
        {at + 1} of {keyConcepts.length}
      </span>
      <IconButton icon="back" label={`Next: ${neighbour(1).name}`} onClick={() => turn(1)} />
    </span>
  );
  return { buttons, swipe: useSwipe(turn) };
}

function MainButton({ model }: Pick<ConceptProps, 'model'>) {
  const { navigation } = useServices();
  const { action } = model.state.value ?? {};
  if (!action) return null;
  // A review and a cram find the way back by their filter.
  const offerReturn = action.kind === 'section' ? () => navigation.setNextEntryState(CAME_FROM, 'concept') : undefined;
  return (
    <Footer isOneRow>
      <Button variant="go" href={href(action.path)} onClick={offerReturn}>
        {action.label}
      </Button>
    </Footer>
  );
}
