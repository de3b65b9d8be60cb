import type { DrillFamilySummary, KeyConceptSummary, ModuleSummary } from '#content/compiled.ts';
import { countExamCases, countExamItems } from '#study/assessment/quiz-size.ts';
import { EXAM_TOPIC } from '#study/progress/course/quiz-history.ts';
import { computeModuleState } from '#study/progress/course/module-state.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { Tile } from '#view/ui/drawing/tile.tsx';
import { CheckRing, formatCheckStatus } from '#view/features/modules/check-ring.tsx';
import { ExamTile } from '#view/features/modules/exam-tile.tsx';
import { QUIZZES_LINK } from '#view/features/modules/quiz-paths.ts';
import { useQuizStatuses } from '#view/features/modules/quiz-status.tsx';
import { CollapsibleRow, RowList } from '#view/features/page/collapsible-row.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { useProgress } from '#view/features/page/use-progress.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { readStanding } from '#device/services/study/read-standing.ts';
import { emptyStanding, type Standing } from '#study/progress/course/standing.ts';
import { ConceptQuizzes } from './concept-quizzes.tsx';
import styles from './checks-screen.module.css';

interface ChecksData {
  readonly modules: readonly ModuleSummary[];
  /** The key concepts that have a quiz. */
  readonly quizConcepts: readonly KeyConceptSummary[];
  readonly drills: readonly DrillFamilySummary[];
  readonly examCaseCount: number;
}

/** Lists the ways to practise with questions: the checks, the concepts' quizzes and the exam, and then the rest. */
export const checksScreen: Screen<ChecksData> = {
  load: async (_params, content) => {
    const [{ modules, keyConcepts, cases }, deck] = await Promise.all([
      content.track(),
      content.deck().catch(nullIfUnavailable),
    ]);
    return {
      modules: modules.filter(({ checkItemCount }) => checkItemCount > 0),
      quizConcepts: keyConcepts.filter(({ hasQuiz }) => hasQuiz),
      drills: deck?.drills ?? [],
      examCaseCount: countExamCases(cases),
    };
  },
  title: () => QUIZZES_LINK.name,
  View: ChecksView,
};

function ChecksView({ data: { modules, quizConcepts, drills, examCaseCount } }: { readonly data: ChecksData }) {
  const { value: standing = emptyStanding } = useProgress(readStanding, { kinds: ['check'] });
  const getQuizStatus = useQuizStatuses();
  const examItemCount = countExamItems(quizConcepts);
  return (
    <div class={`page ${styles.page}`} data-columns>
      <PageHeader title={QUIZZES_LINK.name} back={{ path: '/practise/', name: 'Practise' }} />
      {modules.length > 0 && (
        <section class="stack">
          <h2 class={styles.heading}>Module checks</h2>
          <div class={styles.modules}>
            {modules.map((module) => (
              <div key={module.id} data-hue={module.hue}>
                <CheckTile module={module} standing={standing} />
              </div>
            ))}
          </div>
        </section>
      )}
      {quizConcepts.length > 0 && (
        <ConceptQuizzes concepts={quizConcepts} modules={modules} getStatus={getQuizStatus} />
      )}
      {examItemCount > 0 && (
        <ExamTile itemCount={examItemCount} caseCount={examCaseCount} status={getQuizStatus(EXAM_TOPIC)} />
      )}
      <section class="stack">
        <h2 class={styles.heading}>More practice</h2>
        <RowList>
          <LinkRow href={href('/practise/mixed/')} end="5 questions">
            Mixed quiz
          </LinkRow>
          {modules.map(({ id }) => (
            <DrillList key={id} families={drills.filter((family) => family.module === id)} moduleId={id} />
          ))}
        </RowList>
      </section>
    </div>
  );
}

function CheckTile({ module, standing }: { readonly module: ModuleSummary; readonly standing: Standing }) {
  const state = computeModuleState(module, standing);
  const unfinishedAttempt = standing.openAttempts.get(module.id);
  return (
    <Tile
      href={href(`/check/${module.id}/`)}
      picture={<CheckRing state={state} />}
      kicker={`Check ${module.id}`}
      title={module.title}
      note={
        unfinishedAttempt
          ? `${unfinishedAttempt.answers.length} of ${unfinishedAttempt.items.length} answered`
          : formatCheckStatus(state)
      }
    />
  );
}

function DrillList({
  families,
  moduleId,
}: {
  readonly families: readonly DrillFamilySummary[];
  readonly moduleId: string;
}) {
  if (families.length === 0) return null;
  return (
    <CollapsibleRow title={`Practise one topic from ${moduleId}`} end={families.length}>
      <p class="quiet">You get new examples every time.</p>
      <div class="lines">
        {families.map(({ id, title }) => (
          <LinkRow key={id} href={href(`/practise/drills/${id}/`)}>
            {title}
          </LinkRow>
        ))}
      </div>
    </CollapsibleRow>
  );
}
