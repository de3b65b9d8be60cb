import type { VNode } from 'preact';
import { listCaseResults } from '#study/assessment/cases/case-record.ts';
import type { Collection } from '#study/planner/collection.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { CASE_RESULTS_PATH, CASES_TITLE } from './case-links.ts';

/** One line on the learner's cases, which leads to the results by question. A course without cases has none. */
export function CaseResultsRow({ collection }: { readonly collection: Collection | null }): VNode | null {
  if (!collection?.deck.cases.length) return null;
  const results = listCaseResults(collection.deck.cases, collection.studyRows.practice?.cases ?? []);
  return (
    <LinkRow href={href(CASE_RESULTS_PATH)} end={results.length > 0 ? formatCaseResults(results) : 'not tried'}>
      {CASES_TITLE}
    </LinkRow>
  );
}

type Results = readonly { readonly isRight: boolean }[];

/** It goes with every count of cases, because correcting a miss doesn't change the count. */
export const CASE_SCORE_LABEL = 'right first time';

export const formatCaseScore = (results: Results): string =>
  `${results.filter(({ isRight }) => isRight).length} of ${results.length}`;

export const formatCaseResults = (results: Results): string => `${formatCaseScore(results)} ${CASE_SCORE_LABEL}`;
