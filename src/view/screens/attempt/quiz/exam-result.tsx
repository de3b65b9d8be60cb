import type { VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import type { ModuleSummary } from '#content/compiled.ts';
import { findPreviousAttempt, type DatedAttempt } from '#study/assessment/attempt.ts';
import { isCaseAnswer } from '#study/assessment/cases/case-answer.ts';
import {
  countMisses,
  listConceptResults,
  listWeakestConcepts,
  type ConceptResult,
} from '#study/assessment/exam-result.ts';
import { QUIZ_MINUTES } from '#study/assessment/quiz-size.ts';
import { findLatestResult, getConceptTopic, isTakenToday } from '#study/progress/course/quiz-history.ts';
import type { QuizHistoryRow } from '#study/progress/projections/rows.ts';
import { toStudyDay, type StudyDay } from '#study/scheduling/study-day.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { WORD_SEPARATOR } from '#view/ui/text/word-separator.ts';
import { NextActionButton, getNextDayAction } from '#view/features/day/next-action.tsx';
import { useTodayOverview } from '#view/features/day/use-day.ts';
import { getQuizPath } from '#view/features/modules/quiz-paths.ts';
import { OtherResults } from '../attempt-history.tsx';
import type { AttemptModel } from '../attempt-model.ts';
import { describeChange } from '../compare-attempts.ts';
import { ExamTable } from './exam-table.tsx';
import { findSectionToStudy, type MissedSection } from './missed-section.ts';
import { ResultHeader } from './result-header.tsx';
import styles from './result.module.css';

interface ExamResultProps {
  readonly model: AttemptModel;
  readonly attempt: DatedAttempt;
  readonly modules: readonly ModuleSummary[];
}

interface Suggestion {
  readonly title: string;
  readonly reason: string;
  readonly path: string;
  readonly minutes: number;
}

/** Shows the exam's score, what to do next, and each concept's result beside the previous attempt's. */
export function ExamResult({ model, attempt, modules }: ExamResultProps): VNode {
  const today = toStudyDay(useServices().clock.now());
  const state = model.state.value;
  const { right = 0, of = 0 } = attempt.result ?? {};
  const missCount = of - right;
  const previous = findPreviousAttempt(attempt, state.attempts ?? []);
  const results = listConceptResults(state.assessment, attempt, previous);
  const weakestConcepts = listWeakestConcepts(results);
  const section = findSectionToStudy(attempt, state, modules);
  const suggestions = [
    section && suggestSection(section, missCount),
    suggestQuiz(weakestConcepts, state.quizHistory, today),
  ].filter((suggestion) => suggestion !== undefined);
  const summary = `${describeChange(attempt, previous, today)} ${describeWeakest(weakestConcepts)}`.trim();
  return (
    <>
      <ResultHeader model={model} attempt={attempt} title={`You got ${right} of ${of}`} summary={summary} />
      {suggestions.length > 0 && <Suggestions suggestions={suggestions} />}
      <ExamTable {...{ attempt, previous, results, modules, today }} />
      <OtherResults model={model} />
      <ExamFooter attempt={attempt} hasSeenAnswers={typeof state.previousPage === 'number'} />
    </>
  );
}

interface ExamFooterProps {
  readonly attempt: DatedAttempt;
  readonly hasSeenAnswers: boolean;
}

/** The main button leads through the mistakes once, and then on to the day's next task. */
function ExamFooter({ attempt, hasSeenAnswers }: ExamFooterProps): VNode {
  const misses = attempt.answers.filter(({ isRight }) => !isRight);
  const missCount = misses.length;
  const day = useTodayOverview();
  const answersPath = `#${attempt.attempt}/answers`;
  // A count that includes cases wouldn't match the score.
  const manyMistakes = misses.some(isCaseAnswer) ? 'mistakes' : `${missCount} mistakes`;
  const mistakes = missCount === 1 ? 'mistake' : manyMistakes;
  const answersLabel = `See your ${missCount === 0 ? 'answers' : mistakes}`;
  if (missCount > 0 && !hasSeenAnswers) {
    return (
      <StudyFooter secondary={<FooterAction href={href('/')}>Stop here</FooterAction>}>
        <Button variant="go" href={answersPath}>
          {answersLabel}
        </Button>
      </StudyFooter>
    );
  }
  return (
    <StudyFooter secondary={<FooterAction href={answersPath}>{answersLabel}</FooterAction>}>
      {day !== undefined && <NextActionButton action={getNextDayAction(day)} />}
    </StudyFooter>
  );
}

/** Only names a concept if it has more misses than any other. */
function describeWeakest(weakestConcepts: readonly ConceptResult[]): string {
  const [weakest, runnerUp] = weakestConcepts;
  if (!weakest) return 'You got every question right.';
  return runnerUp && countMisses(runnerUp) === countMisses(weakest)
    ? `Your mistakes were in ${formatCount(weakestConcepts.length, 'concept')}.`
    : `${weakest.concept.name} needs the most work.`;
}

const suggestSection = ({ title, path, minutes, missCount, isDone }: MissedSection, total: number): Suggestion => ({
  title: `${isDone ? 'Redo' : 'Read'} “${title}”`,
  reason: total === 1 ? 'It covers your mistake' : `It covers ${missCount} of your ${total} mistakes`,
  path,
  minutes,
});

/** Suggests the quiz of the weakest concept that hasn't had one today. */
function suggestQuiz(
  weakest: readonly ConceptResult[],
  history: QuizHistoryRow,
  today: StudyDay,
): Suggestion | undefined {
  const concept = weakest
    .map((result) => result.concept)
    .find(({ id }) => !isTakenToday(history, getConceptTopic(id), today));
  if (!concept) return undefined;
  const lastResult = findLatestResult(history, getConceptTopic(concept.id), today);
  return {
    title: lastResult ? 'Retake the quiz' : 'Take the quiz',
    reason: lastResult ? `${concept.name} · last time ${lastResult.right} of ${lastResult.of}` : concept.name,
    path: getQuizPath(concept.id),
    minutes: QUIZ_MINUTES,
  };
}

const Suggestions = ({ suggestions }: { readonly suggestions: readonly Suggestion[] }): VNode => (
  <section class={`box ${styles.list}`}>
    <h3>What to do next</h3>
    <div class="lines">
      {suggestions.map(({ title, reason, path, minutes }) => (
        <LinkRow key={path} href={href(path)} end={`${minutes} min`}>
          <b>{title}</b>
          {WORD_SEPARATOR}
          <span class={`quiet ${styles.reason}`}>{reason}</span>
        </LinkRow>
      ))}
    </div>
  </section>
);
