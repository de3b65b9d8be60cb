export const QUIZZES_LINK = { path: '/practise/questions/', name: 'Checks and quizzes' };
export const EXAM_PATH = '/exam/';

export const getQuizPath = (conceptId: string): string => `/quiz/${conceptId}/`;

/** The URL fragment that skips the start page, and continues the unfinished attempt or starts a new one. */
export const START_FRAGMENT = 'start';
