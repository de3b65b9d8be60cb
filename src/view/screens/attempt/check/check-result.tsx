import type { VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import { findPreviousAttempt, type DatedAttempt } from '#study/assessment/attempt.ts';
import { findModuleFailedToday } from '#study/planner/retake.ts';
import { buildReadingList } from '#study/assessment/reading-list.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { Milestone } from '#view/ui/layout/milestone.tsx';
import { describeRetake } from '#view/features/day/retake-notice.ts';
import { useTodayOverview } from '#view/features/day/use-day.ts';
import { OtherResults } from '../attempt-history.tsx';
import { describeChange } from '../compare-attempts.ts';
import { useResultFocus } from '../use-result-focus.ts';
import { AnswerList } from './answer-list.tsx';
import styles from './check-result.module.css';
import { describeCheckResult, describeTestedOut } from './result-messages.ts';
import { CheckResultActions, type CheckResultProps } from './result-actions.tsx';

/** Shows an attempt's result: the score, the ideas that were missed, and what to do next. */
export function CheckResult(props: CheckResultProps): VNode {
  const { bank, unreadSections, model, attempt } = props;
  const headingRef = useResultFocus(model);
  const { right: correctCount, of: questionCount, passed = false } = attempt.result ?? {};
  const previous = findPreviousAttempt(attempt, model.state.value.attempts ?? []);
  const change = describeChange(attempt, previous, toStudyDay(useServices().clock.now()));
  const passTitle = correctCount === questionCount ? 'A perfect score' : 'Passed';
  const isFailedRetakeAfterPass =
    !passed && !attempt.isOutscored && hasPassedEarlier(attempt, model.state.value.attempts ?? []);
  const failTitle = isFailedRetakeAfterPass || attempt.isOutscored ? 'Below the pass mark' : 'Not passed yet';
  const summary =
    describeCheckResult(attempt.answers, passed) + (isFailedRetakeAfterPass ? ' Your earlier pass still counts.' : '');
  return (
    <>
      <div class={styles.score}>
        <Milestone
          ring={{
            nodes: attempt.answers.map(({ isRight }) => ({ isLit: isRight })),
            centre: passed ? { seal: bank.module.id } : { count: String(correctCount) },
          }}
          title={`${passed ? passTitle : failTitle}: ${correctCount} of ${questionCount}`}
          headingRef={headingRef}
        >
          {change && `${change} `}
          {passed && unreadSections.length > 0 ? describeTestedOut(bank.module.id, unreadSections) : summary}
          {!passed && <RetakeNotice attempt={attempt} moduleId={bank.module.id} />}
        </Milestone>
      </div>
      <div class={`box lines ${styles.answers}`}>
        <AnswerList bank={bank} model={model} attempt={attempt}>
          <ReadingList {...props} />
        </AnswerList>
      </div>
      <OtherResults model={model} />
      <CheckResultActions {...props} />
    </>
  );
}

/** Links to the sections that teach the missed questions. It starts open after a failure. */
function ReadingList({ bank, sections, unreadSections, model, attempt }: CheckResultProps): VNode | null {
  const entries = buildReadingList(attempt, model.state.value.assessment, sections);
  if (entries.length === 0) return null;
  const verb = entries.some((entry) => unreadSections.some(({ id }) => id === entry.id)) ? 'read' : 'reread';
  return (
    <Disclosure summary={`${formatCount(entries.length, 'section')} to ${verb}`} isOpen={!attempt.result?.passed}>
      <div class="lines">
        {entries.map(({ id, title, missed }) => (
          <LinkRow key={id} href={href(`/learn/${bank.module.id}/${id}/`)} end={`${missed} missed`}>
            {title}
          </LinkRow>
        ))}
      </div>
    </Disclosure>
  );
}

/**
 * Says when to retake a check that was failed today. It's a live region because its text appears late: the day's
 * overview only updates once the result has been saved.
 */
function RetakeNotice({ attempt, moduleId }: { readonly attempt: DatedAttempt; readonly moduleId: string }): VNode {
  const dayOverview = useTodayOverview();
  const module = dayOverview && findModuleFailedToday(attempt, moduleId, dayOverview);
  return <span aria-live="polite">{module && ` ${describeRetake(module, dayOverview)}`}</span>;
}

/**
 * Whether an older attempt passed. Only call this for a failed attempt, because a pass would match itself. `attempts`
 * is sorted newest first, so `findLast` finds whichever came first: this attempt or a pass.
 */
function hasPassedEarlier({ attempt: attemptId }: DatedAttempt, attempts: readonly DatedAttempt[]): boolean {
  const oldestMatch = attempts.findLast((row) => row.attempt === attemptId || row.result?.passed);
  return oldestMatch?.result?.passed === true;
}
