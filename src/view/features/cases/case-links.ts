import { START_FRAGMENT } from '#view/features/modules/quiz-paths.ts';

export const CASES_PATH = '/questions/cases/';
export const CASE_RESULTS_PATH = '/questions/';
export const CASES_TITLE = 'Cases';

/** Opens the learner's latest answer to a case. */
export const getCasePath = (caseId: string): string => `${CASES_PATH}#${caseId}`;

/** Starts a missed case, or its twin, ahead of any others. */
export const getCaseRetryPath = (caseId: string): string => `${CASES_PATH}#${START_FRAGMENT}/${caseId}`;
