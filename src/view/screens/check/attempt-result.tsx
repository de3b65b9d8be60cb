import type { VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { getAttemptResult } from '#study/assessment/check-attempt.ts';
import { formatCount } from '#base/plural.ts';
import type { CheckRow } from '#study/progress/projections/rows.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { Milestone } from '#view/ui/layout/milestone.tsx';
import { describeRetake } from '#view/features/day/retake-notice.ts';
import { useDay } from '#view/features/day/use-day.ts';
import { AnswerList } from './answer-list.tsx';
import styles from './check-screen.module.css';
import { findModuleFailedToday } from './failed-today.ts';
import { describeCheckResult, describeTestedOut } from './result-messages.ts';
import { getResultReadingList, CheckResultActions, type CheckResultProps } from './result-actions.tsx';

/** The result of an attempt: the score, each missed idea, and the ways on. */
export function AttemptResult(props: CheckResultProps): VNode {
  const { unread, model, attempt } = props;
  const heading = useRef<HTMLHeadingElement>(null);
  const { right, of, passed } = getAttemptResult(attempt);
  const verdict = right === of ? 'A perfect score' : 'Passed';
  const isAfterPass = !passed && followsPass(attempt, model.state.value.attempts ?? []);
  const failure = isAfterPass ? 'Below the pass mark' : 'Not passed yet';
  const words = describeCheckResult(attempt.answers, passed) + (isAfterPass ? ' Your earlier pass still counts.' : '');
  const list = getResultReadingList(props);
  useLayoutEffect(() => {
    window.scrollTo(0, 0);
    // Whoever comes back from a miss goes on at that place in the list.
    const miss = document.querySelector<HTMLElement>(`[data-miss="${model.state.value.previousPage}"]`);
    (miss ?? heading.current)?.focus({ preventScroll: !miss });
  }, []);
  return (
    <>
      <div class={styles.score}>
        <Milestone
          ring={{
            nodes: attempt.answers.map(({ isRight }) => ({ isLit: isRight })),
            centre: passed ? { seal: attempt.module } : { count: String(right) },
          }}
          title={`${passed ? verdict : failure}: ${right} of ${of}`}
          headingRef={heading}
        >
          {passed && unread.length > 0 ? describeTestedOut(attempt.module, unread) : words}
          {!passed && <RetakeNotice attempt={attempt} />}
        </Milestone>
      </div>
      <div class={`box lines ${styles.answers}`}>
        <AnswerList model={model} attempt={attempt} />
        {list.toRead.length > 0 && (
          <Disclosure summary={`Your reading list: ${formatCount(list.toRead.length, 'section')}`}>
            <div class="lines">
              {list.toRead.map(({ id, title, missed }) => (
                <LinkRow
                  key={id}
                  href={href(`/learn/${attempt.module}/${id}/`)}
                  end={missed > 0 ? `${missed} missed` : 'not asked'}
                >
                  {title}
                </LinkRow>
              ))}
            </div>
          </Disclosure>
        )}
      </div>
      <CheckResultActions {...props} />
    </>
  );
}

/** It's a live region, because the plan only knows of the result once that has been saved. */
function RetakeNotice({ attempt }: { readonly attempt: CheckRow }): VNode {
  const day = useDay();
  const module = day && findModuleFailedToday(attempt, day);
  return <span aria-live="polite">{module && ` ${describeRetake(module, day)}`}</span>;
}

/** `attempts` has the latest first. */
function followsPass({ attempt }: CheckRow, attempts: readonly CheckRow[]): boolean {
  const first = attempts.findLast((each) => each.attempt === attempt || each.result?.passed);
  return first?.result?.passed === true;
}
