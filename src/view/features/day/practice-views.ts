/** How Today and the end screens show each kind of practice. */
import { formatCount } from '#base/plural.ts';
import { ITEMS_PER_CHECK } from '#study/assessment/check-size.ts';
import { ITEMS_PER_QUIZ } from '#study/assessment/quiz-size.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import type { Practice } from '#study/planner/practice-queue.ts';
import { findTodaysResult } from '#study/progress/course/quiz-history.ts';
import { findLastCheckResult } from '#study/progress/course/standing.ts';
import type { QuizPart } from '#study/progress/mastery/quiz-part.ts';
import type { ProgressRingProps } from '#view/ui/drawing/progress-ring.tsx';
import { CASES_PATH } from '#view/features/cases/case-links.ts';
import { getPuzzleLink, getQuizLink } from '#view/features/mastery/practice-links.ts';
import { EXAM_PATH, START_FRAGMENT } from '#view/features/modules/quiz-paths.ts';
import { describeRetake } from './retake-notice.ts';

interface PracticeView<Entry extends Practice> {
  /** What to call one entry, and several. */
  readonly names: readonly [string, string];
  /** For a button that shares a row, which has no room for a concept's name. */
  readonly shortLabel: string;
  describe(practice: Entry): Readonly<Record<'title' | 'note' | 'label' | 'path', string>>;
  /** Describes an entry that was finished today. `failedScore` is the number of correct answers, if it wasn't passed. */
  describeDone(
    practice: Entry,
    day: DayOverview,
  ): { title?: string; note: string; path: string; failedScore?: number; advice?: string };
  /** Returns a ring, or the name of one of the course's drawings. */
  illustrate(practice: Entry): ProgressRingProps | string;
}

const SENTENCES_PER_CASE = 5;

export const practiceViews: { readonly [Kind in Practice['kind']]: PracticeView<Practice & { kind: Kind }> } = {
  check: {
    names: ['a check', 'checks'],
    shortLabel: 'Today’s check',
    describe: ({ module, lastScore, answered }) => {
      const check = { title: `Try check ${module} again`, path: `/check/${module}/` };
      const note = `${answered} of ${ITEMS_PER_CHECK} answered`;
      return answered > 0
        ? { ...check, note, label: 'Continue the check', path: `${check.path}#continue` }
        : { ...check, note: `Last time ${formatScore(lastScore)}`, label: `Retake check ${module}` };
    },
    describeDone: ({ module }, day) => {
      const result = findLastCheckResult(module, day.rows);
      const summary = day.modules.find(({ id }) => id === module);
      const check = { title: `Check ${module}`, path: `/check/${module}/` };
      if (day.rows.passed.has(module) || !result || !summary) return { ...check, note: 'Passed' };
      const note = `Not passed · ${formatScore(result)}`;
      return { ...check, note, failedScore: result.right, advice: describeRetake(summary, day) };
    },
    illustrate: ({ lastScore: { right, of } }) => ({
      nodes: Array.from({ length: of }, (_, index) => ({ isLit: index < right })),
      centre: { count: String(right), unit: `of ${of}` },
    }),
  },
  quiz: {
    names: ['a quiz', 'quizzes'],
    shortLabel: 'Today’s quiz',
    describe: ({ concept, part, answered }) => {
      const quiz = { title: `Practise ${concept.name}`, note: describeQuizReason(part), ...getQuizLink(concept, part) };
      const note = `Finish its quiz: ${answered} of ${ITEMS_PER_QUIZ} answered`;
      return answered > 0 ? { ...quiz, note, label: 'Continue the quiz' } : quiz;
    },
    describeDone: ({ concept, topic }, { rows, today }) => {
      const result = findTodaysResult(rows.quizHistory, topic, today);
      const note = `Quiz ${result?.passed ? 'passed' : 'not passed'} · ${formatScore(result)}`;
      return { note, path: `/concepts/${concept.id}/`, ...(result?.passed === false && { failedScore: result.right }) };
    },
    illustrate: () => buildRing(ITEMS_PER_QUIZ),
  },
  puzzle: {
    names: ['a puzzle', 'puzzles'],
    shortLabel: 'Today’s puzzle',
    describe: ({ concept, puzzle }) => {
      const { label, path } = getPuzzleLink(concept, puzzle);
      const title = `Practise ${concept.name}`;
      // The query makes the puzzle's ending lead to the day's next task, instead of to another puzzle.
      return { title, note: `Solve its puzzle: ${puzzle.title}`, label, path: `${path}?from=today` };
    },
    describeDone: ({ concept }) => ({ note: 'Puzzle solved', path: `/concepts/${concept.id}/` }),
    illustrate: ({ puzzle }) => `puzzle:${puzzle.id}`,
  },
  case: {
    names: ['a case', 'cases'],
    shortLabel: 'Today’s case',
    describe: ({ isReturn }) => {
      // Naming the case's module or question would give its answer away.
      const note = isReturn ? 'Try a case that you missed' : 'Read a design, and find what breaks it';
      return { title: 'Practise with a case', note, label: 'Start the case', path: `${CASES_PATH}#${START_FRAGMENT}` };
    },
    describeDone: () => ({ note: 'Finished', path: '/questions/' }),
    illustrate: () => ({ ...buildRing(SENTENCES_PER_CASE), centre: { count: '?' } }),
  },
  exam: {
    names: ['the exam', 'exams'],
    shortLabel: 'Today’s exam',
    describe: ({ itemCount, caseCount, answered }) => {
      const exam = { title: 'Final exam', path: EXAM_PATH };
      return answered > 0
        ? { ...exam, note: `${answered} of ${itemCount + caseCount} answered`, label: 'Continue the exam' }
        : { ...exam, note: formatExamSize(itemCount, caseCount), label: 'Take the final exam' };
    },
    describeDone: ({ topic }, { rows, today }) => ({
      note: `You got ${formatScore(findTodaysResult(rows.quizHistory, topic, today))}`,
      path: EXAM_PATH,
    }),
    illustrate: ({ itemCount }) => buildRing(itemCount),
  },
};

export const getPracticeView = ({ kind }: Practice): PracticeView<Practice> => practiceViews[kind];

const formatExamSize = (itemCount: number, caseCount: number): string =>
  formatCount(itemCount, 'question') + (caseCount > 0 ? ` and ${formatCount(caseCount, 'case')}` : '');

const formatScore = (result?: Record<'right' | 'of', number>): string =>
  result ? `${result.right} of ${result.of}` : '';

const buildRing = (length: number): ProgressRingProps => ({
  nodes: Array.from({ length }, () => ({ isLit: false })),
  centre: { count: '?', unit: `of ${length}` },
});

const describeQuizReason = ({ result }: QuizPart): string =>
  result ? `Retake its quiz: ${formatScore(result)} last time` : `Take its quiz: ${ITEMS_PER_QUIZ} questions`;
