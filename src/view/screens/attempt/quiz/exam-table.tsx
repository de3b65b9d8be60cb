import type { VNode } from 'preact';
import type { ModuleSummary } from '#content/compiled.ts';
import { computeScore, type DatedAttempt, type Score } from '#study/assessment/attempt.ts';
import { isCaseAnswer } from '#study/assessment/cases/case-answer.ts';
import { countMisses, type ConceptResult } from '#study/assessment/exam-result.ts';
import { toLocalDate, type StudyDay } from '#study/scheduling/study-day.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import { CASES_TITLE } from '#view/features/cases/case-links.ts';
import { formatMonth } from '#view/features/formatting/format-date.ts';
import styles from './exam-table.module.css';

interface ExamTableProps {
  readonly attempt: DatedAttempt;
  readonly previous: DatedAttempt | undefined;
  readonly results: readonly ConceptResult[];
  readonly modules: readonly ModuleSummary[];
  readonly today: StudyDay;
  /** Whether a mistake is from a section that isn't done, which reviews wait for. */
  readonly hasUnreadSections: boolean;
}

/** Each concept's answers and then the cases', which link to their questions. A first attempt has no comparisons. */
export function ExamTable({ attempt, previous, results, modules, today, hasUnreadSections }: ExamTableProps): VNode {
  const cases = listCaseAnswers(attempt);
  const previousCases = previous ? listCaseAnswers(previous) : [];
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
              {previous && <td>{result.previous && formatScore(result.previous)}</td>}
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
          {cases.length > 0 && (
            <tr>
              <th scope="row">
                {CASES_TITLE} <span class={`quiet ${styles.aside}`}>Not part of the score</span>
              </th>
              {previous && <td>{previousCases.length > 0 && formatScore(computeScore(previousCases, null))}</td>}
              <td class={styles.marks}>
                <AnswerLinks attemptId={attempt.attempt} answers={cases} />
              </td>
              {previous && <td />}
            </tr>
          )}
        </tbody>
      </table>
      {!attempt.isOutscored && results.some((result) => countMisses(result) > 0) && (
        <p class="quiet">
          Your reviews bring back your mistakes{hasUnreadSections && ', once you’ve read their sections'}.
        </p>
      )}
    </div>
  );
}

const listCaseAnswers = ({ answers }: DatedAttempt): ConceptResult['answers'] =>
  answers.flatMap((answer, index) => (isCaseAnswer(answer) ? { number: index + 1, isRight: answer.isRight } : []));

const formatScore = ({ right, of }: Pick<Score, 'right' | 'of'>): string => `${right} of ${of}`;

const AnswerLinks = ({
  attemptId,
  answers,
}: Pick<ConceptResult, 'answers'> & { readonly attemptId: string }): VNode => (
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
