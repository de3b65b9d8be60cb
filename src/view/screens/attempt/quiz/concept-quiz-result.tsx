import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import type { KeyConceptSummary, ModuleSummary } from '#content/compiled.ts';
import { findPreviousAttempt, type DatedAttempt } from '#study/assessment/attempt.ts';
import { MIN_CORRECT_TO_PASS_QUIZ } from '#study/assessment/quiz-size.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { hasLapsed } from '#study/progress/course/list-attempts.ts';
import { findLatestResult } from '#study/progress/course/quiz-history.ts';
import { computeMastery, findPart, type ConceptMastery } from '#study/progress/mastery/mastery.ts';
import { PUZZLE_MINUTES } from '#study/progress/mastery/puzzle-part.ts';
import { toStudyDay, type StudyDay } from '#study/scheduling/study-day.ts';
import { useServices } from '#device/services/services.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { StudyFooter } from '#view/ui/layout/study-footer.tsx';
import {
  getDoneLink,
  getNextDayAction,
  NextActionButton,
  StopStudyingButton,
  StudyAheadButton,
  type NextAction,
} from '#view/features/day/next-action.tsx';
import { formatMasteryStatus } from '#view/features/mastery/mastery-text.ts';
import { QUIZZES_LINK } from '#view/features/modules/quiz-paths.ts';
import { OtherResults } from '../attempt-history.tsx';
import type { AttemptModel } from '../attempt-model.ts';
import type { AttemptState } from '../attempt-state.ts';
import { describeChange } from '../compare-attempts.ts';
import { listMissedSections, type MissedSection } from './missed-section.ts';
import { QuizResult } from './quiz-result.tsx';
import styles from './result.module.css';

interface ConceptQuizResultProps {
  readonly model: AttemptModel;
  readonly attempt: DatedAttempt;
  readonly concept: KeyConceptSummary;
  readonly modules: readonly ModuleSummary[];
  readonly day: DayOverview | null | undefined;
}

/** A concept's quiz result, with the concept's status. */
export function ConceptQuizResult({ model, attempt, concept, modules, day }: ConceptQuizResultProps): VNode {
  const today = toStudyDay(useServices().clock.now());
  const collection = day?.collection;
  const mastery = useMemo(
    () => (collection ? computeMastery(collection) : []).find((candidate) => candidate.concept.id === concept.id),
    [collection],
  );
  const state = model.state.value;
  const { right, of, passed } = attempt.result ?? {};
  const title = `${passed ? 'Passed' : 'Not passed'}: ${right} of ${of}`;
  const section = passed ? undefined : listMissedSections(attempt, state, modules)[0];
  const action = day === undefined ? undefined : chooseAction(day, mastery, section);
  return (
    <>
      <QuizResult {...{ model, attempt, title }} summary={describeResult(attempt, state, today)}>
        <div class={`box ${styles.concept}`}>
          {mastery && (
            <LinkRow href={href(`/concepts/${mastery.concept.id}/`)} end={formatMasteryStatus(mastery)}>
              {mastery.concept.name}
            </LinkRow>
          )}
        </div>
      </QuizResult>
      <OtherResults model={model} />
      <StudyFooter secondary={<StopStudyingButton day={day} action={action} />}>
        {action && <StudyAheadButton action={action} />}
        {action && <NextActionButton action={action} />}
      </StudyFooter>
    </>
  );
}

/**
 * Today's next task comes first, then the concept's unsolved puzzle, and then the section with the most misses. Once
 * the day is done, the main button says so, and those are only offered beside it.
 */
function chooseAction(
  day: DayOverview | null,
  mastery: ConceptMastery | undefined,
  section: MissedSection | undefined,
): NextAction {
  if (day?.plan.open.length) return getNextDayAction(day);
  const action = findFollowUp(mastery, section);
  return day?.isDone ? { ...getDoneLink(day), ahead: action } : action;
}

function findFollowUp(mastery: ConceptMastery | undefined, section: MissedSection | undefined): NextAction {
  const part = mastery && findPart(mastery, 'puzzle');
  if (part && !part.isDone) {
    return { label: 'Solve the puzzle', path: `/puzzles/${part.puzzle.id}/?from=today`, minutes: PUZZLE_MINUTES };
  }
  if (!section) return { label: 'More quizzes', path: QUIZZES_LINK.path };
  return { label: section.isDone ? 'Reread the section' : 'Read the section', path: section.path };
}

function describeResult(attempt: DatedAttempt, state: AttemptState, today: StudyDay): string {
  const change = describeChange(attempt, findPreviousAttempt(attempt, state.attempts ?? []), today);
  if (attempt.isOutscored) return change;
  const counted = findLatestResult(state.quizHistory, state.assessment.topic, today);
  if (!attempt.result?.passed && counted?.passed && counted.day < attempt.day) {
    return `${change} Your earlier pass still counts.`.trim();
  }
  if (hasLapsed(state.quizHistory, attempt, today)) {
    return `You stopped after ${formatCount(attempt.answers.length, 'question')}, when you could no longer get ${MIN_CORRECT_TO_PASS_QUIZ} right.`;
  }
  if (isSuperseded(attempt, state, today)) return `${change} You’ve retaken this quiz since.`.trim();
  if (attempt.result?.passed) return `${change} This counts towards mastering the concept.`.trim();
  const retake = attempt.day === today ? ', and you can retake it on your next study day' : '';
  return `${change} You need ${MIN_CORRECT_TO_PASS_QUIZ} right to pass${retake}.`.trim();
}

/** An attempt that has only just finished isn't in the history yet. */
const isSuperseded = (
  { attempt: id }: DatedAttempt,
  { assessment, quizHistory }: AttemptState,
  today: StudyDay,
): boolean =>
  quizHistory.results.some(({ attempt, isUnfinished }) => attempt === id && !isUnfinished) &&
  findLatestResult(quizHistory, assessment.topic, today)?.attempt !== id;
