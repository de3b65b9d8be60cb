import { formatCount } from '#base/plural.ts';
import type { Drawings, ModuleContent } from '#content/compiled.ts';
import type { Source } from '#content/reference/source.ts';
import type { Module } from '#content/track.ts';
import { computeModuleState, type ModuleState } from '#study/progress/course/module-state.ts';
import { Prose } from '#view/figures/prose.tsx';
import { href } from '#device/services/browser/navigation-service.ts';
import { readStanding } from '#device/services/study/read-standing.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { Footer } from '#view/ui/layout/footer.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { classNames } from '#view/ui/styles/class-names.ts';
import { useExtraStepOffers } from '#view/features/modules/extra-step-offers.ts';
import { ModuleCover } from '#view/features/modules/module-cover.tsx';
import { CoreSections, DeeperSections } from '#view/features/modules/section-list.tsx';
import { getSectionStatuses, type SectionStatuses } from '#view/features/modules/section-status.ts';
import { CollapsibleRow, RowList } from '#view/features/page/collapsible-row.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { useProgress } from '#view/features/page/use-progress.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { PrintOnly } from '#view/features/print/print-only.tsx';
import { listCitedSources } from '#view/features/reading/cited-sources.ts';
import { ReferencesProvider } from '#view/features/reading/references-provider.tsx';
import { WORD_SEPARATOR } from '#view/ui/text/word-separator.ts';
import { getCourseStepPath } from '#study/progress/course/next-step.ts';
import { emptyStanding } from '#study/progress/course/standing.ts';
import { AboutModule } from './about-module.tsx';
import styles from './module-screen.module.css';

interface ModuleData {
  readonly content: ModuleContent;
  readonly drawings: Drawings;
  /** Names of the key concepts by id. */
  readonly conceptNames: Readonly<Record<string, string>>;
  /** The sources that this page cites, in order of first citation. */
  readonly sources: readonly Source[];
}

export const moduleScreen: Screen<ModuleData> = {
  load: async ({ module }, content) => {
    const [moduleContent, track, drawings] = await Promise.all([
      content.module(module ?? ''),
      content.track(),
      content.drawings(),
    ]);
    if (!moduleContent) return undefined;
    return {
      content: moduleContent,
      drawings,
      conceptNames: Object.fromEntries(track.keyConcepts.map(({ id, name }) => [id, name])),
      sources: listCitedSources(
        listPageTexts(
          moduleContent.summary.hasRevisionSheet ? { ...moduleContent.module, takeaways: [] } : moduleContent.module,
        ),
        moduleContent.sources,
      ),
    };
  },
  title: ({ content: { module } }) => `${module.id} ${module.title}`,
  View: ModuleView,
};

const loadPrintedSections = async () => (await import('#view/features/print/printed-reading.tsx')).PrintedSections;

/**
 * Returns the page's text from top to bottom, which is the order in which citations are numbered. The result is nested,
 * and only meant for `listCitedSources`.
 */
function listPageTexts({ status, summary, objectives, ...supportingText }: Module) {
  const { openingCase, mistakes, didYouKnow, takeaways, furtherReading = [] } = supportingText;
  const readingNotes = furtherReading.map(({ text }) => text);
  return [summary, objectives, status === 'complete' && [openingCase, takeaways, mistakes, didYouKnow, readingNotes]];
}

function ModuleView({ data }: { readonly data: ModuleData }) {
  const { content, sources, drawings } = data;
  const { summary: module } = content;
  const { value: standing } = useProgress(readStanding, { kinds: ['section', 'check', 'prompt'] });
  const extras = useExtraStepOffers(standing);
  const statuses: SectionStatuses = standing ? getSectionStatuses([module], standing) : new Map();
  const state = standing && computeModuleState(module, standing);
  const { next: nextStep } = state ?? computeModuleState(module, emptyStanding);
  const isWritten = module.status === 'complete';
  return (
    <ReferencesProvider sources={sources} meanings={content.meanings}>
      <div class={classNames('page', styles.page)} data-hue={module.hue} data-columns>
        <PageHeader title="Learn" isHeading={false} back={{ path: '/learn/', name: 'Learn' }} />
        <div class={styles.cover}>
          <ModuleCover {...{ module, state }}>
            <h1 tabIndex={-1}>
              <span class="hidden-text">
                {module.id}
                {WORD_SEPARATOR}
              </span>
              {module.title}
            </h1>
          </ModuleCover>
        </div>
        <div class={`stack roomy ${styles.summary}`}>
          {content.module.summary && <Prose as="p" class="read" text={content.module.summary} />}
          {isWritten ? (
            module.checkItemCount > 0 && <CheckPrompt module={module.id} state={state} />
          ) : (
            <Notice>
              This module’s sections haven’t been written yet. You can already read its concepts and review their cards.
            </Notice>
          )}
        </div>
        {isWritten && (
          <section class={styles.sections}>
            <h2 class="hidden-text">Sections</h2>
            <CoreSections {...{ module, state, statuses, extras, drawings }} />
            {module.hasRevisionSheet && (
              <div class={styles.revise} data-print="no">
                <RowList>
                  <LinkRow href={href(`/revise/${module.id}/`)} end="before the check">
                    Revision sheet
                  </LinkRow>
                </RowList>
              </div>
            )}
          </section>
        )}
        {isWritten && module.deeper.length > 0 && (
          <div class={styles.deeper}>
            <RowList>
              <CollapsibleRow title="Go deeper" end={formatCount(module.deeper.length, 'section')}>
                <p class="quiet">For people who build or run these systems. Not covered in the check.</p>
                <DeeperSections {...{ module, statuses, extras, drawings }} />
              </CollapsibleRow>
            </RowList>
          </div>
        )}
        <div class={styles.more}>
          <AboutModule content={content} sources={sources} conceptNames={data.conceptNames} />
        </div>
        {isWritten && (
          <div class={styles.foot}>
            <Footer>
              <Button variant="go" href={href(nextStep ? getCourseStepPath(nextStep) : '/')}>
                {getNextStepLabel(nextStep, statuses)}
              </Button>
            </Footer>
          </div>
        )}
      </div>
      {isWritten && <PrintOnly load={loadPrintedSections} props={{ content }} isAppended />}
    </ReferencesProvider>
  );
}

function getNextStepLabel(nextStep: ModuleState['next'], sectionStatuses: SectionStatuses): string {
  if (!nextStep) return 'See what’s next';
  if (nextStep.kind === 'check') return nextStep.openAttempt ? 'Finish your check' : 'Take the check';
  return `${sectionStatuses.get(nextStep.section.id) === 'open' ? 'Continue' : 'Start'}: ${nextStep.section.title}`;
}

/** Offers to take the check before reading the module, or shows the learner's result. `module` is a module ID. */
function CheckPrompt({ module, state }: { readonly module: string; readonly state: ModuleState | undefined }) {
  return (
    <p class="quiet" data-print="no">
      {renderCheckPromptText(href(`/check/${module}/`), state)}
    </p>
  );
}

function renderCheckPromptText(checkUrl: string, state: ModuleState | undefined) {
  const score = state?.best && `${state.best.right} of ${state.best.of}`;
  if (state?.isPassed) return `You passed this module with ${score}, and your reviews include its cards.`;
  if (score) {
    return (
      <>
        Your best score so far is {score}. Start a <a href={checkUrl}>new attempt</a> whenever you’re ready.
      </>
    );
  }
  if (state?.state === 'read') return 'Every section is done, so only the check is left.';
  return (
    <>
      Know this already? <a href={checkUrl}>Take the check first</a>, and skip the module if you pass.
    </>
  );
}
