import { expect, test } from 'vitest';
import type { Assessment } from '#study/assessment/assessment.ts';
import type { Attempt } from '#study/assessment/attempt.ts';
import { emptyQuestionHistory } from '#study/assessment/start-attempt.ts';
import { buildCasePractice } from '#study/progress/course/build-quizzes.ts';
import { emptyQuizHistory } from '#study/progress/course/quiz-history.ts';
import { needsStartPage } from '#study/progress/course/start-rules.ts';
import { loadAssessments } from '#tests/support/load-assessments.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';

const { quizzes, exam } = await loadAssessments(createPinnedContent());
const quiz = quizzes.get('raft')!;
const practice = buildCasePractice(exam.caseBank!);
const { id: caseId, lesson } = exam.caseBank!.cases[0]!;
const allSections = exam.items.map(({ teaches }) => teaches.split('#')[0]!);
const miss = {
  item: '',
  response: { kind: 'single', chosen: '' },
  isRight: false,
  score: 0,
  confidence: null,
} as const;
const started: Attempt = { attempt: 'a', items: [caseId], answers: [], startedAt: 1, result: null };
const finished: Attempt = { ...started, result: { right: 1, of: 1, passed: false, at: 1 } };

test.each<[string, boolean, Assessment, Attempt[], readonly string[]]>([
  ['a quiz on sections that are done', false, quiz, [], allSections],
  ['a quiz on unread sections', true, quiz, [], []],
  ['such a quiz that’s under way', false, quiz, [{ ...started, answers: [miss] }], []],
  ['a quiz that can’t be passed any more', true, quiz, [{ ...started, answers: [miss, miss] }], allSections],
  ['the exam', false, exam, [], []],
  ['the first case', true, practice, [], allSections],
  ['an open case', false, practice, [started], lesson],
  ['the first case that’s ahead of the reading', true, practice, [finished], lesson],
  ['the next such case', false, practice, [finished], []],
])('a link to %s stops at the start page: %s', (_, expected, assessment, attempts, sections) => {
  const knownSections = new Set(sections);
  const seenIds = new Set(attempts.flatMap(({ items }) => items));
  const histories = {
    quizHistory: emptyQuizHistory,
    questionHistory: { ...emptyQuestionHistory, knownSections, seenIds },
  };
  expect(needsStartPage({ assessment, attempts, knownSections, ...histories }, 1)).toBe(expected);
});
