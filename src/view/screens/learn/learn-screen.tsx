import { formatCount } from '#base/plural.ts';
import type { Drawings, TrackFrontPage, TrackIndex } from '#content/compiled.ts';
import { countExamCases, countExamItems } from '#study/assessment/quiz-size.ts';
import { EXAM_TOPIC } from '#study/progress/course/quiz-history.ts';
import { computeModuleState } from '#study/progress/course/module-state.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { ProgressRing } from '#view/ui/drawing/progress-ring.tsx';
import { Tile } from '#view/ui/drawing/tile.tsx';
import { classNames } from '#view/ui/styles/class-names.ts';
import { useExtraStepOffers } from '#view/features/modules/extra-step-offers.ts';
import { ExamTile } from '#view/features/modules/exam-tile.tsx';
import { useQuizStatuses } from '#view/features/modules/quiz-status.tsx';
import { ModuleCover } from '#view/features/modules/module-cover.tsx';
import { CoreSections } from '#view/features/modules/section-list.tsx';
import { getSectionStatuses, type SectionStatuses } from '#view/features/modules/section-status.ts';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { useProgress } from '#view/features/page/use-progress.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { AboutCourse } from './about-course.tsx';
import { readCoursePosition } from './read-course-position.ts';
import styles from './learn-screen.module.css';

interface LearnData {
  readonly index: TrackIndex;
  readonly front: TrackFrontPage;
  readonly drawings: Drawings;
}

/**
 * Passed to the collapsed modules, because this screen only shows thumbnails for the expanded one (and only on a
 * phone).
 */
const NO_DRAWINGS: Drawings = {};

export const learnScreen: Screen<LearnData> = {
  load: async (_params, content) => {
    const [index, front, drawings] = await Promise.all([content.track(), content.front(), content.drawings()]);
    return { index, front, drawings };
  },
  title: ({ index }) => index.title,
  View: LearnView,
};

function LearnView({ data: { index, front, drawings } }: { readonly data: LearnData }) {
  const { value: position, isLoaded } = useProgress(readCoursePosition);
  const standing = position?.standing;
  const extras = useExtraStepOffers(standing);
  const statuses: SectionStatuses = standing ? getSectionStatuses(index.modules, standing) : new Map();
  const moduleStates = new Map(
    index.modules.map((module) => [module.id, standing && computeModuleState(module, standing)]),
  );
  // Until the log has been read, expand the first module that's written. (`complete` doesn't refer to progress.)
  const openModule = index.modules.find(({ id, status }) =>
    position ? id === position.nextStep?.module.id : status === 'complete',
  );
  const { title, path: learningPath } = front.track;
  const examItemCount = countExamItems(index.keyConcepts);
  const examStatus = useQuizStatuses()(EXAM_TOPIC);
  const passedCount = index.modules.filter(({ id }) => moduleStates.get(id)?.isPassed).length;
  return (
    <div class={classNames('page', styles.page, !isLoaded && styles.loading)} data-columns>
      <PageHeader title={title} />
      <div class={styles.path}>
        {index.modules.map((module) => (
          <div
            key={module.id}
            class={styles.module}
            data-hue={module.hue}
            data-open={module === openModule || undefined}
          >
            <ModuleCover module={module} state={moduleStates.get(module.id)}>
              <h2>
                <a href={href(`/learn/${module.id}/`)} aria-label={`${module.id} ${module.title}`}>
                  {module.title}
                </a>
              </h2>
            </ModuleCover>
            {module.status === 'complete' && (
              <div class={styles.sections}>
                <CoreSections
                  {...{ module, statuses, extras }}
                  drawings={module === openModule ? drawings : NO_DRAWINGS}
                  state={moduleStates.get(module.id)}
                  isOverview
                  isCurrent={module === openModule}
                />
                <a class={styles.all} href={href(`/learn/${module.id}/`)}>
                  {module.sections.length === 1 ? '1 section' : `All ${module.sections.length} sections`}
                  {module.checkItemCount > 0 && ' and the check'}
                </a>
                {module.deeper.length > 0 && (
                  <a class={styles.deeper} href={href(`/learn/${module.id}/`)}>
                    Go deeper: {formatCount(module.deeper.length, 'optional section')}
                  </a>
                )}
              </div>
            )}
          </div>
        ))}
      </div>
      {examItemCount > 0 && (
        <div class={styles.exam}>
          <ExamTile itemCount={examItemCount} caseCount={countExamCases(index.cases)} status={examStatus} />
        </div>
      )}
      {standing?.isCoursePassed && (
        <Tile
          href={href('/you/finished/')}
          picture={
            <ProgressRing nodes={index.modules.map(({ hue }) => ({ hue, isLit: true }))} centre={{ seal: true }} />
          }
          title={learningPath.end}
          note="You’ve passed every check. See where you stand."
        />
      )}
      {learningPath.note !== undefined && passedCount === 0 && (
        <p class={`quiet ${styles.note}`}>{learningPath.note}</p>
      )}
      <div class={styles.more}>
        <AboutCourse index={index} front={front} />
      </div>
    </div>
  );
}
