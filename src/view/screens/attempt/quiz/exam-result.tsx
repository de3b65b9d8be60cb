import type { VNode } from 'preact';
import { formatList } from '#base/format-list.ts';
import { formatCount } from '#base/plural.ts';
import type { ModuleSummary } from '#content/compiled.ts';
import { findPreviousAttempt, type DatedAttempt } from '#study/assessment/attempt.ts';
import { isCaseAnswer } from '#study/assessment/cases/case-answer.ts';
import { countMisses, listConceptResults, type ConceptResult } from '#study/assessment/exam-result.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { NextActionButton, getNextDayAction } from '#view/features/day/next-action.tsx';
import { useTodayOverview } from '#view/features/day/use-day.ts';
import { OtherResults } from '../attempt-history.tsx';
import type { AttemptModel } from '../attempt-model.ts';
import { describeChange } from '../compare-attempts.ts';
import { ExamAdvice } from './exam-advice.tsx';
import { ExamTable } from './exam-table.tsx';
import { listMissedSections } from './missed-section.ts';
import { ResultHeader } from './result-header.tsx';

interface ExamResultProps {
  readonly model: AttemptModel;
  readonly attempt: DatedAttempt;
  readonly modules: readonly ModuleSummary[];
}

/** Shows the exam's score, each concept's result beside the previous attempt's, and what to reread. */
export function ExamResult({ model, attempt, modules }: ExamResultProps): VNode {
  const today = toStudyDay(useServices().clock.now());
  const day = useTodayOverview();
  const state = model.state.value;
  const { right = 0, of = 0 } = attempt.result ?? {};
  const previous = findPreviousAttempt(attempt, state.attempts ?? []);
  const results = listConceptResults(state.assessment, attempt, previous);
  const sections = listMissedSections(attempt, state, modules);
  const summary = `${describeChange(attempt, previous, today)} ${describeMistakes(attempt, results)}`.trim();
  return (
    <>
      <ResultHeader model={model} attempt={attempt} title={`You got ${right} of ${of}`} summary={summary} />
      <ExamTable
        {...{ attempt, previous, results, modules, today }}
        hasUnreadSections={sections.some(({ isDone }) => !isDone)}
      />
      <ExamAdvice sections={sections} />
      <OtherResults model={model} />
      <ExamFooter attempt={attempt} day={day} hasSeenAnswers={typeof state.previousPage === 'number'} />
    </>
  );
}

interface ExamFooterProps {
  readonly attempt: DatedAttempt;
  readonly day: DayOverview | null | undefined;
  readonly hasSeenAnswers: boolean;
}

/** The main button leads through the mistakes once, and then on to the day's next task. */
function ExamFooter({ attempt, day, hasSeenAnswers }: ExamFooterProps): VNode {
  const misses = attempt.answers.filter(({ isRight }) => !isRight);
  const missCount = misses.length;
  const answersPath = `#${attempt.attempt}/answers`;
  // A count that includes cases wouldn't match the score.
  const manyMistakes = misses.some(isCaseAnswer) ? 'mistakes' : `${missCount} mistakes`;
  const mistakes = missCount === 1 ? 'mistake' : manyMistakes;
  if (missCount > 0 && !hasSeenAnswers) {
    return (
      <StudyFooter secondary={<FooterAction href={href('/')}>Stop here</FooterAction>}>
        <Button variant="go" href={answersPath}>
          See your {mistakes}
        </Button>
      </StudyFooter>
    );
  }
  return (
    <StudyFooter secondary={<FooterAction href={answersPath}>{missCount === 0 ? 'Answers' : 'Mistakes'}</FooterAction>}>
      {day !== undefined && <NextActionButton action={getNextDayAction(day)} />}
    </StudyFooter>
  );
}

function describeMistakes({ answers }: DatedAttempt, results: readonly ConceptResult[]): string {
  const names = results.filter((result) => countMisses(result) > 0).map(({ concept }) => concept.name);
  const caseCount = answers.filter((answer) => isCaseAnswer(answer) && !answer.isRight).length;
  const cases = caseCount > 0 ? `missed ${formatCount(caseCount, 'case')}` : '';
  if (names.length === 0 && cases) return `You ${cases}, which doesn’t affect your score.`;
  if (names.length === 0) return 'You got every question right.';
  const concepts = names.length > MAX_NAMED_CONCEPTS ? formatCount(names.length, 'concept') : formatList(names);
  return `Your mistakes were in ${concepts}${cases && `, and you ${cases}`}.`;
}

const MAX_NAMED_CONCEPTS = 2;
