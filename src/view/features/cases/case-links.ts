export const CASES_PATH = '/questions/cases/';
export const CASES_TITLE = 'Spot the flaw';

/** Opens the learner's latest answer to a case. */
export const getCasePath = (caseId: string): string => `${CASES_PATH}#${caseId}`;
