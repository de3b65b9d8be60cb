import type { VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import type { TrackIndex } from '#content/compiled.ts';
import {
  EXAM_ITEMS_PER_CONCEPT,
  countExamCases,
  countExamItems,
  estimateExamMinutes,
} from '#study/assessment/quiz-size.ts';
import { findExam, isEarlyExam } from '#study/planner/practice-queue.ts';
import { EXAM_TOPIC } from '#study/progress/course/quiz-history.ts';
import { type QuizStatus, computeQuizStatus } from '#study/progress/course/quiz-status.ts';
import { hasSectionsLeft } from '#study/progress/course/section-done-day.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { ProgressRing } from '#view/ui/drawing/progress-ring.tsx';
import { formatDate } from '#view/features/formatting/format-date.ts';
import { EXAM_PATH } from '#view/features/modules/quiz-paths.ts';
import { QuizRing, formatUnfinishedStatus } from '#view/features/modules/quiz-status.tsx';
import styles from './exam-card.module.css';
import type { ProgressScreenState } from './read-progress.ts';

interface ExamCardProps {
  readonly index: TrackIndex;
  readonly state: ProgressScreenState;
}

/** The final exam, if the course has one. When it's the next thing to do, the screen's main button leads there too. */
export function ExamCard({ index: { modules, keyConcepts, cases }, state }: ExamCardProps): VNode | null {
  const itemCount = countExamItems(keyConcepts);
  if (itemCount === 0) return null;
  const caseCount = countExamCases(cases);
  const status = computeQuizStatus(state.quizzes, EXAM_TOPIC, state.today);
  const isEarly = hasSectionsLeft({ modules, known: state.known });
  const finalExam = state.collection && findExam(state.collection);
  const [note, label] = describeExam(status, isEarly, finalExam?.dueDay ?? 0, state.today);
  const nodes = keyConcepts
    .filter(({ hasQuiz }) => hasQuiz)
    .flatMap(({ module }) => {
      const node = { isLit: false, hue: modules.find(({ id }) => id === module)?.hue };
      return Array.from({ length: EXAM_ITEMS_PER_CONCEPT }, () => node);
    });
  return (
    <section class={styles.exam}>
      {status.kind === 'notTaken' ? (
        <ProgressRing nodes={nodes} centre={{ count: '?' }} />
      ) : (
        <QuizRing status={status} itemCount={itemCount} />
      )}
      <div>
        <h2>Final exam</h2>
        <p class="quiet">
          {itemCount} questions, {EXAM_ITEMS_PER_CONCEPT} per concept
          {caseCount > 0 && `, and ${formatCount(caseCount, 'case')}`}.
        </p>
        <p class="quiet">{note}</p>
      </div>
      <Button href={href(EXAM_PATH)}>
        {label}
        {status.kind === 'notTaken' && ` · ${estimateExamMinutes(itemCount, caseCount)} min`}
      </Button>
    </section>
  );
}

/** Returns a note and the button's label. */
function describeExam(
  status: QuizStatus,
  isEarly: boolean,
  dueDay: StudyDay,
  today: StudyDay,
): readonly [string, string] {
  if (status.kind === 'open') return [`${formatUnfinishedStatus(status)}.`, 'Continue the exam'];
  if (status.kind === 'finished') {
    const { right, of, day } = status.result;
    return [
      `You got ${right} of ${of}${isEarlyExam(status.result, dueDay) ? ' in an early try' : ''} on ${formatDate(day, today)}.`,
      'See results or retake',
    ];
  }
  return isEarly ? ['Best after the last section.', 'Take the exam early'] : ['Not taken yet.', 'Take the final exam'];
}
