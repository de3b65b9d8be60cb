import type { ComponentChildren } from 'preact';
import { formatCount } from '#base/plural.ts';
import { MIN_CORRECT_TO_PASS } from '#study/assessment/check-result.ts';
import { countExamItems } from '#study/assessment/quiz-size.ts';
import type { ModuleSummary, TrackIndex } from '#content/compiled.ts';
import type { Track } from '#content/track.ts';
import { Prose } from '#view/figures/prose.tsx';
import { computeModuleState } from '#study/progress/course/module-state.ts';
import { listFinishes } from '#study/progress/course/list-attempts.ts';
import { findExamResult } from '#study/progress/course/quiz-history.ts';
import { findCourseFinishingPass, isAttemptListed } from '#study/progress/course/standing.ts';
import { listActiveDays } from '#study/planner/recent-days.ts';
import type { CheckRow, QuizResult } from '#study/progress/projections/rows.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { confidenceLabels } from '#view/features/item/confidence-labels.ts';
import { CheckRing } from '#view/features/modules/check-ring.tsx';
import { EXAM_PATH } from '#view/features/modules/quiz-paths.ts';
import { CollapsibleRow, RowList } from '#view/features/page/collapsible-row.tsx';
import { formatFullDate } from '#view/features/formatting/format-date.ts';
import { CaseResultsRow } from '#view/features/cases/case-results-row.tsx';
import styles from './course-record.module.css';
import { ConceptTable, listPartKinds } from './concept-table.tsx';
import { ModuleResults } from './module-results.tsx';
import type { ProgressScreenState } from './read-progress.ts';
import {
  ATTEMPTS_ID,
  describeCalibration,
  describeCourseProgress,
  COURSE_FINISHED_TITLE,
  CARDS_MISSING_NOTE,
  describeSectionsRead,
  formatAccuracy,
} from './progress-text.ts';

interface CourseRecordProps {
  readonly index: TrackIndex;
  readonly track: Track;
  readonly state: ProgressScreenState;
  /** The learner's name, which may be empty. */
  readonly name: string;
  /** Shown below the summary, and not printed. */
  readonly history?: ComponentChildren;
  /** Shown below the results, and not printed. */
  readonly children?: ComponentChildren;
}

/**
 * The learner's course record, for screen and print. Once every check is passed, it also serves as the course's ending.
 */
export function CourseRecord({ index, track, state, name, history, children }: CourseRecordProps) {
  const { modules, keyConcepts } = index;
  const { sections, today, isCoursePassed } = state;
  const [title, summary] = isCoursePassed
    ? [COURSE_FINISHED_TITLE, describeSectionsRead(modules, sections)]
    : describeCourseProgress(modules, state);
  const finishingPass = findCourseFinishingPass(state);
  // A finished course's record is dated to the day of the pass that finished it.
  const recordDay = finishingPass?.day ?? today;
  const studyDays = listActiveDays(state.days, recordDay).map(({ day }) => day);
  const examResult = countExamItems(keyConcepts) > 0 ? findExamResult(state.quizHistory) : undefined;
  return (
    <article class={styles.record}>
      <div class={styles.head}>
        <div class={styles.emblems} aria-hidden>
          {modules
            .filter(({ checkItemCount }) => checkItemCount > 0)
            .map((module) => (
              <span key={module.id} data-hue={module.hue}>
                <CheckRing state={computeModuleState(module, state)} />
              </span>
            ))}
        </div>
        <p class="kicker">{isCoursePassed ? `${index.title} · ${track.path.end}` : index.title}</p>
        <h2>{title}</h2>
        <p class="read">{summary}</p>
        <p class="quiet">
          {name.trim() && <strong dir="auto">{name}</strong>}
          {formatFullDate(recordDay)}
          {studyDays.length > 1 &&
            `, after ${formatCount(studyDays.length, 'day')} of study since ${formatFullDate(Math.min(...studyDays))}`}
        </p>
        {finishingPass && (
          <a class="quiet" href={href(`/check/${finishingPass.module}/#${finishingPass.attempt}`)} data-print="no">
            {finishingPass.result?.right} of {finishingPass.result?.of} in check {finishingPass.module}: see your
            answers
          </a>
        )}
      </div>
      {history}
      <div class="stack loose">
        <ModuleResults modules={modules} standing={state} />
        <AttemptHistory state={state} modules={modules} examResult={examResult} />
      </div>
      <div class="stack loose">
        <ConceptTable
          index={index}
          kinds={listPartKinds(state.masteries)}
          masteries={state.masteries}
          standing={state}
        />
        {!state.collection && <p class="quiet">{CARDS_MISSING_NOTE}</p>}
      </div>
      {children}
      {isCoursePassed && <CourseEnding track={track} />}
      <p class={`quiet ${styles.whole}`}>
        This record is self-assessed. The checks{examResult && ' and the exam'} were taken on the learner’s own device,
        without supervision and with as many attempts as the learner liked, and nobody has verified the name or the
        results.
        {recordDay !== today && ` Sections and concepts are shown as of ${formatFullDate(today)}.`}
      </p>
    </article>
  );
}

/** Lists the latest exam, the cases, the check attempts (newest first) and the accuracy at each confidence level. */
function AttemptHistory({
  state,
  modules,
  examResult,
}: {
  readonly state: ProgressScreenState;
  readonly modules: readonly ModuleSummary[];
  readonly examResult: QuizResult | undefined;
}) {
  const { navigation } = useServices();
  const attempts = state.checks.filter(isAttemptListed).reverse().flatMap(listFinishes);
  const printedAttempts = selectPrintedAttempts(attempts, modules);
  const usedConfidences = state.calibration.filter(({ of }) => of > 0);
  return (
    <RowList>
      {examResult && (
        <LinkRow
          href={href(`${EXAM_PATH}#${examResult.attempt}`)}
          end={`${examResult.right} of ${examResult.of} · ${formatFullDate(examResult.day)}`}
        >
          Final exam
        </LinkRow>
      )}
      <CaseResultsRow collection={state.collection} />
      {attempts.length > 0 && (
        <CollapsibleRow
          title="Checks"
          isOpen={navigation.currentUrl().fragment === ATTEMPTS_ID}
          end={formatCount(attempts.length, 'attempt')}
        >
          <div id={ATTEMPTS_ID} tabIndex={-1} class={`lines ${styles.attempts}`}>
            {attempts.map((check) => (
              <div key={check.attempt} data-print={printedAttempts.includes(check) ? undefined : 'no'}>
                <LinkRow href={href(`/check/${check.module}/${check.result ? `#${check.attempt}` : ''}`)}>
                  <span>{modules.find(({ id }) => id === check.module)?.title ?? check.module} </span>
                  <span class="quiet">
                    {formatAttemptResult(check, state.openAttempts.get(check.module) === check)} ·{' '}
                    {formatFullDate(check.day)}
                  </span>
                </LinkRow>
              </div>
            ))}
          </div>
          {printedAttempts.length < attempts.length && (
            <p class={`quiet ${styles.onPaper}`}>
              Shows your first passing attempt at each check, or your latest if you haven’t passed.
            </p>
          )}
        </CollapsibleRow>
      )}
      {usedConfidences.length > 0 && (
        <CollapsibleRow title="Confidence and accuracy">
          <div class={`stack ${styles.confidence}`}>
            {usedConfidences.map((calibration) => (
              <p key={calibration.confidence}>
                {confidenceLabels[calibration.confidence]}: {formatAccuracy(calibration)}.{' '}
                <span class="quiet" data-print="no">
                  {describeCalibration(calibration)}
                </span>
              </p>
            ))}
          </div>
        </CollapsibleRow>
      )}
    </RowList>
  );
}

const MAX_ATTEMPTS_TO_PRINT_ALL = 5;

/**
 * Returns all the attempts if they fit on one printed page. Otherwise, picks one for each module: its first pass, or
 * else its latest attempt. `attempts` must be sorted newest first.
 */
function selectPrintedAttempts(attempts: readonly CheckRow[], modules: readonly ModuleSummary[]): readonly CheckRow[] {
  if (attempts.length <= MAX_ATTEMPTS_TO_PRINT_ALL) return attempts;
  return modules.flatMap(({ id }) => {
    const moduleAttempts = attempts.filter(({ module, isOutscored }) => module === id && !isOutscored);
    return moduleAttempts.findLast(({ result }) => result?.passed) ?? moduleAttempts.slice(0, 1);
  });
}

/** An attempt with no result is unfinished: either still open, or abandoned ("left"). */
function formatAttemptResult({ result, answers, items }: CheckRow, isOpen: boolean): string {
  if (result === null) return `${isOpen ? 'open' : 'left'}, ${answers.length} of ${items.length} answered`;
  const score = `${result.right} of ${result.of}`;
  if (result.passed) return `${score}, passed`;
  return `${score}, ${result.right >= MIN_CORRECT_TO_PASS ? 'but one objective had no correct answer' : 'below the pass mark'}`;
}

function CourseEnding({ track: { quote, leadsTo } }: { readonly track: Track }) {
  return (
    <>
      {quote && (
        <blockquote class={styles.quote} data-print="no">
          <p>{quote.text}</p>
          <footer class="quiet">{quote.by}</footer>
        </blockquote>
      )}
      {leadsTo.length > 0 && (
        <section class={`stack ${styles.tracks}`} data-print="no">
          <h2>Next steps</h2>
          <ul>
            {leadsTo
              .toSorted((a, b) => Number(b.isOnPath) - Number(a.isOnPath))
              .map(({ id, name, text }) => (
                <li key={id}>
                  <h3>{name}</h3>
                  <Prose as="p" class="quiet" text={text} />
                </li>
              ))}
          </ul>
        </section>
      )}
    </>
  );
}
