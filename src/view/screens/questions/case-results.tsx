/** The cases' parts of the Questions to ask page. Only first answers count, and a case's question stays secret until then. */
import type { VNode } from 'preact';
import type { CaseBank } from '#content/compiled.ts';
import { listCaseResults } from '#study/assessment/cases/case-record.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { Icon } from '#view/ui/styles/icon.tsx';
import { getCasePath } from '#view/features/cases/case-links.ts';
import { formatCaseResults } from '#view/features/cases/case-results-row.tsx';
import { useProgress } from '#view/features/page/use-progress.ts';
import styles from './questions-screen.module.css';

export type CaseResults = ReturnType<typeof listCaseResults<CaseBank['cases'][number]>>;

interface ResultsProps {
  /** `undefined` until the log has been read. */
  readonly results: CaseResults | undefined;
}

export function useCaseResults(bank: CaseBank | undefined): CaseResults | undefined {
  const { value, isLoaded } = useProgress(({ progress }) => progress.row('practice', 'all'), { kinds: ['practice'] });
  return isLoaded ? listCaseResults(bank?.cases ?? [], value?.cases ?? []) : undefined;
}

/** A tick or a cross for the first answer to each of one question's cases. */
export function CaseMarks({ results = [] }: ResultsProps): VNode | null {
  if (results.length === 0) return null;
  return (
    <span class={`quiet ${styles.marks}`} data-print="no">
      {results.map(({ item, isRight }) => (
        <span key={item.id} data-right={isRight}>
          <Icon name={isRight ? 'check' : 'cross'} />
        </span>
      ))}
      {formatCaseResults(results)}
    </span>
  );
}

export function CaseLinks({ results = [] }: ResultsProps): VNode | null {
  if (results.length === 0) return null;
  return (
    <>
      <h3 class="kicker">Your cases</h3>
      <div class="lines">
        {results.map((result) => (
          <LinkRow key={result.item.id} href={href(getCasePath(result.item.id))} end={describeAnswers(result)}>
            {result.item.title}
          </LinkRow>
        ))}
      </div>
    </>
  );
}

/** The first answer is the one that counts, but the link opens the latest, so both are named if they differ. */
function describeAnswers({ isRight, isLatestRight }: CaseResults[number]): string {
  if (isRight) return isLatestRight ? 'right' : 'right, then missed';
  return isLatestRight ? 'missed, then right' : 'missed';
}
