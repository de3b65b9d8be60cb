/** Builds the content of each row in Today's task list. */
import { formatCount } from '#base/plural.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import type { Practice } from '#study/planner/practice-queue.ts';
import type { Task } from '#study/planner/tasks.ts';
import { formatOtherWork } from '#view/features/day/format-work.ts';
import { getPracticeView } from '#view/features/day/practice-views.ts';
import { describeRetake } from '#view/features/day/retake-notice.ts';
import { describeTask } from '#view/features/day/task-labels.ts';

interface TaskRow extends Readonly<Record<'title' | 'note', string>> {
  /** Absent while there's nothing to open. */
  readonly path?: string;
  readonly minutes: number;
  readonly isDone: boolean;
  /** The number of correct answers, for a check or a quiz that was finished but not passed. */
  readonly failedScore?: number;
}

const REVIEW_TITLE = 'Today’s review';

export function buildTaskRow(task: Task, day: DayOverview): TaskRow {
  switch (task.kind) {
    case 'review':
    case 'course':
    case 'practice':
      return { ...describeTask(task, day.rows), minutes: task.minutes, isDone: false };
    case 'reviewDone': {
      const note = [
        task.cards > 0 && formatCount(task.cards, 'card'),
        task.prompts > 0 && `${formatCount(task.prompts, 'concept')} explained`,
      ]
        .filter(Boolean)
        .join(' · ');
      return { title: REVIEW_TITLE, note, minutes: 0, isDone: true };
    }
    case 'practiceDone':
      return buildPracticeDoneRow(task.handled, day);
    case 'courseDone':
      return { ...describeFinishedSteps(task, day), minutes: 0, isDone: true };
  }
}

/** Describes the practice that was finished or put off. The row is named after a failure, so that it isn't hidden. */
function buildPracticeDoneRow(handled: readonly Practice[], day: DayOverview): TaskRow {
  const describeDone = (entry: Practice) => getPracticeView(entry).describeDone(entry, day);
  const finished = handled.filter(({ isFinishedToday }) => isFinishedToday);
  const practice = finished.find((entry) => describeDone(entry).failedScore !== undefined) ?? finished[0] ?? handled[0];
  if (!practice) throw new Error('A finished practice task has no entries.');
  const { title, path } = getPracticeView(practice).describe(practice);
  // A deadline's last day has no later day to put anything off to.
  const putOffNote = day.plan.deadline?.nextDay === null ? 'Skipped' : 'Not today';
  // The row still leads to what was put off, so that a mistaken tap costs nothing.
  if (!practice.isFinishedToday) return { title, note: putOffNote, path, minutes: 0, isDone: false };
  const { advice, ...done } = describeDone(practice);
  const others = finished.filter((other) => other !== practice);
  const note = done.note + formatOtherWork('plus', others) + (advice ? `. ${advice}` : '');
  return { title, ...done, note, minutes: 0, isDone: true };
}

/** Describes today's finished steps. The row is named after a failed check, so that it isn't hidden, or else the first. */
function describeFinishedSteps(
  { steps }: Extract<Task, { kind: 'courseDone' }>,
  day: DayOverview,
): Omit<TaskRow, 'minutes' | 'isDone'> {
  const { rows } = day;
  const failedCheck = steps.find((finishedStep) => finishedStep.kind === 'check' && !finishedStep.result.passed);
  const step = failedCheck ?? steps[0];
  if (!step) return { title: 'The course', note: 'Finished for today', path: '/learn/' };
  const moreText = formatOtherWork(
    'plus',
    steps.filter((other) => other !== step),
  );
  const { id: moduleId } = step.module;
  if (step.kind === 'section') {
    return { title: step.section.title, note: `Finished${moreText}`, path: `/learn/${moduleId}/${step.section.id}/` };
  }
  const { passed, right, of } = step.result;
  const retakeText = rows.passed.has(moduleId) ? '' : `. ${describeRetake(step.module, day)}`;
  const note = `${passed ? 'Passed' : 'Not passed'} · ${right} of ${of}${moreText}${retakeText}`;
  return { title: `Check ${moduleId}`, note, path: `/check/${moduleId}/`, ...(!passed && { failedScore: right }) };
}
