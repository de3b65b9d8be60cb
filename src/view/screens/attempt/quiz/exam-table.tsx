import type { VNode } from 'preact';
import type { ModuleSummary } from '#content/compiled.ts';
import type { DatedAttempt } from '#study/assessment/attempt.ts';
import type { ConceptResult } from '#study/assessment/exam-result.ts';
import { toLocalDate, type StudyDay } from '#study/scheduling/study-day.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import { formatMonth } from '#view/features/formatting/format-date.ts';
import styles from './exam-table.module.css';

interface ExamTableProps {
  readonly attempt: DatedAttempt;
  readonly previous: DatedAttempt | undefined;
  readonly results: readonly ConceptResult[];
  readonly modules: readonly ModuleSummary[];
  readonly today: StudyDay;
}

/** Each concept's answers, which link to their questions. The first attempt has no comparison columns. */
export function ExamTable({ attempt, previous, results, modules, today }: ExamTableProps): VNode {
  return (
    <div class={`box ${styles.box}`}>
      <table class={styles.table}>
        <caption class="hidden-text">Results by concept</caption>
        <thead>
          <tr>
            <th scope="col">By concept</th>
            {previous && <th scope="col">{previous.day === attempt.day ? 'Before' : formatShortDate(previous.day)}</th>}
            <th scope="col">{attempt.day === today ? 'Today' : formatShortDate(attempt.day)}</th>
            {previous && <th scope="col">Change</th>}
          </tr>
        </thead>
        <tbody>
          {results.map((result) => (
            <tr key={result.concept.id} data-hue={modules.find(({ id }) => id === result.concept.module)?.hue}>
              <th scope="row">{result.concept.name}</th>
              {previous && <td>{result.previous && `${result.previous.right} of ${result.previous.of}`}</td>}
              <td class={styles.marks}>
                <AnswerLinks attemptId={attempt.attempt} {...result} />
              </td>
              {previous && (
                <td class={result.change > 0 ? styles.up : styles.down}>
                  {result.change !== 0 && `${result.change > 0 ? 'up' : 'down'} ${Math.abs(result.change)}`}
                </td>
              )}
            </tr>
          ))}
        </tbody>
      </table>
      {!attempt.isOutscored && attempt.answers.some(({ isRight }) => !isRight) && (
        <p class="quiet">
          A miss makes that concept’s quiz due again on your next study day. Your reviews bring back your mistakes, once
          you’ve read their lessons.
        </p>
      )}
    </div>
  );
}

const AnswerLinks = ({ attemptId, answers }: ConceptResult & { readonly attemptId: string }): VNode => (
  <>
    {answers.map(({ number, isRight }) => (
      <a
        key={number}
        href={`#${attemptId}/${number}`}
        data-right={isRight}
        aria-label={`Question ${number}: ${isRight ? 'correct' : 'wrong'}`}
      >
        <Icon name={isRight ? 'check' : 'cross'} />
      </a>
    ))}
  </>
);

/** For example, "25 Jan". */
const formatShortDate = (day: StudyDay): string => `${toLocalDate(day).day} ${formatMonth(day).slice(0, 3)}`;
