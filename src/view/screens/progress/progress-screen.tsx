import type { ComponentChildren } from 'preact';
import type { TrackIndex } from '#content/compiled.ts';
import type { Track } from '#content/track.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { ProgressBar } from '#view/ui/charts/progress-bar.tsx';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import { useNotes } from '#view/features/notes/use-notes.ts';
import { RowList } from '#view/features/page/collapsible-row.tsx';
import { useProgress } from '#view/features/page/use-progress.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { ProgressTabPage } from '#view/features/page/progress-tab-page.tsx';
import { PrintOnly } from '#view/features/print/print-only.tsx';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { PaceNotice } from '#view/features/day/pace-notice.tsx';
import { WeakestIdeas } from '#view/features/weak-ideas/weakest-ideas.tsx';
import { emptyStanding } from '#study/progress/course/standing.ts';
import { type MasteryPart, countConcepts } from '#study/progress/mastery/mastery.ts';
import { CaseResultsRow } from '#view/features/cases/case-results-row.tsx';
import { CourseRing } from './course-ring.tsx';
import { ExamCard } from './exam-card.tsx';
import { describeProgress } from './headline.ts';
import { MasteryLegend, listPartKinds } from './mastery-legend.tsx';
import { ModuleCards } from './module-cards.tsx';
import { RetiredCardsRow } from './retired-cards-row.tsx';
import { ReviewsCard } from './reviews-card.tsx';
import { StudyCalendar } from './study-calendar.tsx';
import { readProgress, type ProgressScreenState } from './read-progress.ts';
import styles from './progress-screen.module.css';
import {
  CARDS_MISSING_NOTE,
  type ProgressHeadline,
  countStartedOwnCards,
  describeOwnCardProgress,
} from './progress-text.ts';

const loadConflictList = async () => (await import('#view/features/writing/conflict-list.tsx')).ConflictList;
const loadCourseRecord = async () => (await import('./course-record.tsx')).CourseRecord;

interface ProgressData {
  readonly index: TrackIndex;
  readonly track: Track;
  /** The parts to explain until the cards have loaded, and each concept's own parts are known. */
  readonly partKinds: readonly MasteryPart['kind'][];
}

export const progressScreen: Screen<ProgressData> = {
  load: async (_params, content) => {
    const [index, { track }, puzzleIndex] = await Promise.all([
      content.track(),
      content.front(),
      content.puzzles().catch(nullIfUnavailable),
    ]);
    const partKinds: MasteryPart['kind'][] = index.keyConcepts.length > 0 ? ['lesson', 'cards'] : [];
    if (index.keyConcepts.some(({ hasQuiz }) => hasQuiz)) partKinds.push('quiz');
    if (partKinds.length > 0 && puzzleIndex?.puzzles.length) partKinds.push('puzzle');
    return { index, track, partKinds };
  },
  title: () => 'Progress',
  View: ProgressView,
};

/** The Progress tab. The prerendered page shows the modules as not started, and contains no personal data. */
function ProgressView({ data }: { readonly data: ProgressData }) {
  const { value: state, error, retry } = useProgress(readProgress);
  const { notes } = useNotes();
  return (
    <>
      <ProgressTabPage title="Progress" notice={<StorageNotice error={error} onRetry={retry} />}>
        {state ? (
          <ProgressOverview {...data} state={state} noteCount={notes?.length ?? 0} />
        ) : (
          <div class={`${styles.progress} ${styles.loading}`}>
            <CourseProgress {...data} />
          </div>
        )}
      </ProgressTabPage>
      {state && <PrintOnly load={loadCourseRecord} props={{ ...data, state, name: '' }} />}
    </>
  );
}

/**
 * The tab's content. If the learner has their own cards but hasn't started the course, it shows progress on those cards
 * instead of on the course.
 */
function ProgressOverview({
  state,
  noteCount,
  ...data
}: ProgressData & { readonly state: ProgressScreenState; readonly noteCount: number }) {
  const { index } = data;
  const { collection, sections, checks, masteries, isCoursePassed, today } = state;
  const hasStartedCourse =
    sections.length + checks.length > 0 || masteries.some(({ status }) => status !== 'notStarted');
  const ownCardsCollection =
    !hasStartedCourse && collection !== null && collection.ownCardIds.length > 0 ? collection : null;
  return (
    <div class={styles.progress}>
      {ownCardsCollection ? (
        <div class={`stack loose ${styles.own}`} data-hue={index.modules[0]?.hue}>
          <Headline headline={describeOwnCardProgress(ownCardsCollection)} />
          <ProgressBar value={countStartedOwnCards(ownCardsCollection) / ownCardsCollection.ownCardIds.length} />
        </div>
      ) : (
        <CourseProgress {...data} state={state} />
      )}
      <Deferred load={loadConflictList} props={{}} />
      <div class={styles.tiles}>
        {!ownCardsCollection && <ExamCard index={index} state={state} />}
        <StudyCalendar days={state.days} today={today} />
        {collection && <ReviewsCard collection={collection} />}
      </div>
      <RowList>
        {!ownCardsCollection && <CaseResultsRow collection={collection} />}
        <LinkRow href={href('/you/record/')} end={isCoursePassed ? 'finished' : undefined}>
          Course record
        </LinkRow>
        {noteCount > 0 && (
          <LinkRow href={href('/you/notes/')} end={noteCount}>
            Your notes and bookmarks
          </LinkRow>
        )}
        {collection && <RetiredCardsRow collection={collection} />}
      </RowList>
    </div>
  );
}

/**
 * The weakest ideas, headline, legend and module cards. Until `state` has loaded, it shows what a new learner sees, so
 * that the layout doesn't shift for them.
 */
function CourseProgress({ index, partKinds, state }: ProgressData & { readonly state?: ProgressScreenState }) {
  const standing = state ?? emptyStanding;
  const masteries = state?.masteries ?? [];
  return (
    <>
      <div class={styles.top}>
        {state?.collection && <WeakestIdeas collection={state.collection} heading="h2" isPrimary={!state.isDayOff} />}
        <Headline headline={describeProgress(index, standing, masteries)}>
          <CourseRing index={index} standing={standing} masteries={masteries} />
        </Headline>
      </div>
      {state?.collection && <PaceNotice collection={state.collection} />}
      {state?.collection === null ? (
        <p class="quiet">{CARDS_MISSING_NOTE}</p>
      ) : (
        <MasteryLegend
          kinds={state ? listPartKinds(masteries) : partKinds}
          isOpen={countConcepts(masteries, 'notStarted') === masteries.length}
        />
      )}
      <section>
        <h2 class="hidden-text">Modules and concepts</h2>
        <ModuleCards index={index} standing={standing} progress={state} isCompact />
      </section>
    </>
  );
}

function Headline({
  headline: [title, subtitle],
  children,
}: {
  readonly headline: ProgressHeadline;
  readonly children?: ComponentChildren;
}) {
  return (
    <div class={styles.lead}>
      {children}
      <div>
        <h2>{title}</h2>
        {subtitle && <p class="quiet">{subtitle}</p>}
      </div>
    </div>
  );
}
