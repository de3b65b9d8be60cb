import type { VNode } from 'preact';
import type { ModuleSummary, TrackIndex } from '#content/compiled.ts';
import { listCaseResults } from '#study/assessment/cases/case-record.ts';
import { countExamItems } from '#study/assessment/quiz-size.ts';
import { findExam, isEarlyExam } from '#study/planner/practice-queue.ts';
import { computeModuleState } from '#study/progress/course/module-state.ts';
import { EXAM_TOPIC } from '#study/progress/course/quiz-history.ts';
import { computeQuizStatus } from '#study/progress/course/quiz-status.ts';
import { type Standing, emptyStanding, isAttemptListed } from '#study/progress/course/standing.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { Icon } from '#view/ui/styles/icon.tsx';
import { CASE_RESULTS_PATH, CASES_TITLE } from '#view/features/cases/case-links.ts';
import { CASE_SCORE_LABEL, formatCaseScore } from '#view/features/cases/case-results-row.tsx';
import { formatDate } from '#view/features/formatting/format-date.ts';
import { EXAM_PATH } from '#view/features/modules/quiz-paths.ts';
import { Panel } from './panel.tsx';
import { ATTEMPTS_ID } from './progress-text.ts';
import type { ProgressScreenState } from './read-progress.ts';
import styles from './check-scores.module.css';

interface CheckScoresProps {
  readonly index: TrackIndex;
  readonly state: ProgressScreenState | undefined;
}

const NOT_TAKEN = 'Not taken';
const IN_PROGRESS = 'In progress';

/** The best score in each check, the latest in the exam, and the cases' once one has been answered. */
export function CheckScores({ index: { modules, keyConcepts }, state }: CheckScoresProps): VNode | null {
  const checkedModules = modules.filter(({ checkItemCount }) => checkItemCount > 0);
  const hasExam = countExamItems(keyConcepts) > 0;
  const collection = state?.collection;
  const caseResults = listCaseResults(collection?.deck.cases ?? [], collection?.studyRows.practice?.cases ?? []);
  if (checkedModules.length === 0 && !hasExam && caseResults.length === 0) return null;
  const attemptsLink = state?.checks.some(isAttemptListed) && (
    <a class="quiet" href={href(`/you/record/#${ATTEMPTS_ID}`)}>
      All attempts
    </a>
  );
  return (
    <Panel title="Scores" end={attemptsLink}>
      <ul class={`lines ${styles.scores}`}>
        {checkedModules.map((module) => (
          <li key={module.id} data-hue={module.hue}>
            <LinkRow
              href={href(`/check/${module.id}/`)}
              end={<CheckScore module={module} standing={state ?? emptyStanding} />}
            >
              <b>{module.id}</b> {module.title}{' '}
            </LinkRow>
          </li>
        ))}
        {hasExam && (
          <li>
            <LinkRow href={href(EXAM_PATH)} end={state ? <ExamScore state={state} /> : <>{NOT_TAKEN}</>}>
              Final exam{' '}
            </LinkRow>
          </li>
        )}
        {caseResults.length > 0 && (
          <li>
            <LinkRow
              href={href(CASE_RESULTS_PATH)}
              end={
                <span class={styles.score}>
                  <strong>{formatCaseScore(caseResults)}</strong> {CASE_SCORE_LABEL}
                </span>
              }
            >
              {CASES_TITLE}{' '}
            </LinkRow>
          </li>
        )}
      </ul>
    </Panel>
  );
}

export function CheckScore({
  module,
  standing,
}: {
  readonly module: ModuleSummary;
  readonly standing: Standing;
}): VNode {
  const { best, isPassed } = computeModuleState(module, standing);
  if (!best) return <>{standing.openAttempts.has(module.id) ? IN_PROGRESS : NOT_TAKEN}</>;
  return (
    <span class={styles.score} data-passed={isPassed || undefined}>
      <strong>
        {isPassed && <Icon name="check" />}
        {best.right} of {best.of}
      </strong>{' '}
      {isPassed ? <span class="hidden-text">passed</span> : 'not passed yet'}
    </span>
  );
}

function ExamScore({ state: { quizzes, collection, today } }: { readonly state: ProgressScreenState }): VNode {
  const status = computeQuizStatus(quizzes, EXAM_TOPIC, today);
  if (status.kind !== 'finished') return <>{status.kind === 'open' ? IN_PROGRESS : NOT_TAKEN}</>;
  const { right, of, day } = status.result;
  const isEarly = collection !== null && isEarlyExam(status.result, findExam(collection)?.dueDay ?? 0);
  return (
    <span class={styles.score}>
      <strong>
        {right} of {of}
      </strong>{' '}
      {isEarly ? 'early try' : formatDate(day, today)}
    </span>
  );
}
