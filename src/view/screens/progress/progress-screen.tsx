import type { VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import type { TrackIndex } from '#content/compiled.ts';
import type { Track } from '#content/track.ts';
import { listActiveDays } from '#study/planner/recent-days.ts';
import { emptyStanding } from '#study/progress/course/standing.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import { classNames } from '#view/ui/styles/class-names.ts';
import { RowList } from '#view/features/page/collapsible-row.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { useProgress } from '#view/features/page/use-progress.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { PrintOnly } from '#view/features/print/print-only.tsx';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { WeakestIdeas } from '#view/features/weak-ideas/weakest-ideas.tsx';
import { CheckScores } from './check-scores.tsx';
import { ConceptTable, type PartKind, listPartKinds } from './concept-table.tsx';
import { Headline } from './headline.tsx';
import { MasteryRules } from './mastery-rules.tsx';
import { PaceLine } from './pace-line.tsx';
import { CARDS_MISSING_NOTE, HISTORY_TITLE } from './progress-text.ts';
import { isStudyingOwnCardsOnly, readProgress, type ProgressScreenState } from './read-progress.ts';
import { RememberedCourseCards, RememberedOwnCards } from './remembered-cards.tsx';
import { RetiredCardsRow } from './retired-cards-row.tsx';
import { ReviewsCard } from './reviews-card.tsx';
import styles from './progress-screen.module.css';

const loadConflictList = async () => (await import('#view/features/writing/conflict-list.tsx')).ConflictList;
const loadCourseRecord = async () => (await import('./course-record.tsx')).CourseRecord;

interface ProgressData {
  readonly index: TrackIndex;
  readonly track: Track;
  /** The table's columns until the cards have loaded, and each concept's own parts are known. */
  readonly partKinds: readonly PartKind[];
}

export const progressScreen: Screen<ProgressData> = {
  load: async (_params, content) => {
    const [index, { track }, puzzleIndex] = await Promise.all([
      content.track(),
      content.front(),
      content.puzzles().catch(nullIfUnavailable),
    ]);
    const partKinds: PartKind[] = index.keyConcepts.length > 0 ? ['lesson', 'cards'] : [];
    if (index.keyConcepts.some(({ hasQuiz }) => hasQuiz)) partKinds.push('quiz');
    if (partKinds.length > 0 && puzzleIndex?.puzzles.length) partKinds.push('puzzle');
    return { index, track, partKinds };
  },
  title: () => 'Progress',
  View: ProgressView,
};

/** The Progress tab. The prerendered page shows the course as not started, and contains no personal data. */
function ProgressView({ data }: { readonly data: ProgressData }): VNode {
  const { value: state, error, retry } = useProgress(readProgress);
  return (
    <>
      <div class="page" data-columns>
        <PageHeader title="Progress" />
        <StorageNotice error={error} onRetry={retry} />
        {state && <Deferred load={loadConflictList} props={{}} />}
        <div class={classNames(styles.columns, !state && styles.loading)}>
          {state?.collection && isStudyingOwnCardsOnly(state) ? (
            <>
              <div>
                <RememberedOwnCards collection={state.collection} />
              </div>
              <div>
                <ReviewsCard collection={state.collection} />
                <MoreRows state={state} kinds={[]} />
              </div>
            </>
          ) : (
            <CourseProgress {...data} state={state} />
          )}
        </div>
      </div>
      {state && <PrintOnly load={loadCourseRecord} props={{ ...data, state, name: '' }} />}
    </>
  );
}

/** Until `state` has loaded, it shows what a new learner sees, so that the layout doesn't shift for them. */
function CourseProgress({
  index,
  partKinds,
  state,
}: ProgressData & { readonly state: ProgressScreenState | undefined }): VNode {
  const masteries = state?.masteries ?? [];
  const collection = state?.collection;
  const kinds = state ? listPartKinds(masteries) : partKinds;
  return (
    <>
      <div>
        <div class={styles.summary}>
          <Headline
            index={index}
            standing={state ?? emptyStanding}
            masteries={collection === null ? null : masteries}
          />
          {collection === null ? <p class="quiet">{CARDS_MISSING_NOTE}</p> : <PaceLine collection={collection} />}
        </div>
        {collection && <RememberedCourseCards collection={collection} />}
        {collection && <WeakestIdeas collection={collection} heading="h2" isPrimary={!state.isDayOff} />}
        <CheckScores index={index} state={state} />
      </div>
      <div>
        <ConceptTable index={index} kinds={kinds} masteries={masteries} standing={state ?? emptyStanding} />
        {state && <MoreRows state={state} kinds={kinds} />}
      </div>
    </>
  );
}

function MoreRows({
  state: { collection, days, today },
  kinds,
}: {
  readonly state: ProgressScreenState;
  readonly kinds: readonly PartKind[];
}): VNode {
  const dayCount = listActiveDays(days, today).length;
  return (
    <RowList>
      <LinkRow href={href('/you/record/')} end={dayCount > 0 ? formatCount(dayCount, 'day') : undefined}>
        {HISTORY_TITLE}
      </LinkRow>
      {kinds.length > 0 && <MasteryRules kinds={kinds} />}
      {collection && <RetiredCardsRow collection={collection} />}
    </RowList>
  );
}
