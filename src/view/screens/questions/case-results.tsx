/** The cases' parts of the Questions to ask page. Only first answers count, and a case's question stays secret until then. */
import type { VNode } from 'preact';
import type { CaseBank } from '#content/compiled.ts';
import { CASE_MINUTES, listCaseResults } from '#study/assessment/cases/case-record.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { Tile } from '#view/ui/drawing/tile.tsx';
import { Icon } from '#view/ui/styles/icon.tsx';
import { CaseIllustration } from '#view/features/cases/case-illustration.tsx';
import { CASES_PATH, CASES_TITLE, getCasePath } from '#view/features/cases/case-links.ts';
import { formatCaseResults } from '#view/features/cases/case-results-row.tsx';
import { START_FRAGMENT } from '#view/features/modules/quiz-paths.ts';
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

export const CaseTile = ({ results }: ResultsProps): VNode => (
  <Tile
    href={href(`${CASES_PATH}#${START_FRAGMENT}`)}
    picture={<CaseIllustration />}
    kicker={results?.length ? formatCaseResults(results) : `${CASE_MINUTES} min each`}
    title={CASES_TITLE}
    note="Read a design, and find what breaks it."
  />
);

/** A tick or a cross for each of one question's cases. The line keeps its height while the log is read. */
export const CaseMarks = ({ results }: ResultsProps): VNode => (
  <span class={`quiet ${styles.marks}`} data-print="no">
    {results?.map(({ item, isRight }) => (
      <span key={item.id} data-right={isRight}>
        <Icon name={isRight ? 'check' : 'cross'} />
      </span>
    ))}
    {results && (results.length > 0 ? formatCaseResults(results) : 'No cases tried yet')}
  </span>
);

export function CaseLinks({ results = [] }: ResultsProps): VNode | null {
  if (results.length === 0) return null;
  return (
    <>
      <h3 class="kicker">Your cases</h3>
      <div class="lines">
        {results.map(({ item, isRight }) => (
          <LinkRow key={item.id} href={href(getCasePath(item.id))} end={isRight ? 'right' : 'missed'}>
            {item.title}
          </LinkRow>
        ))}
      </div>
    </>
  );
}
