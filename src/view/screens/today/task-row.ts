/** Builds the content of each row in Today's task list. */
import { formatCount } from '#base/plural.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import type { Task } from '#study/planner/tasks.ts';
import { listStepsFinishedOn, type FinishedStep } from '#study/progress/course/finished-steps.ts';
import { dayStartMs } from '#study/scheduling/study-day.ts';
import { describeRetake } from '#view/features/day/retake-notice.ts';
import { describeTask } from '#view/features/day/task-labels.ts';

interface TaskRow extends Readonly<Record<'title' | 'note', string>> {
  /** Absent while there's nothing to open. */
  readonly path?: string;
  readonly minutes: number;
  readonly isDone: boolean;
  /** Set for a check that was finished but not passed. */
  readonly failedScore?: number;
}

const REVIEW_TITLE = 'Today’s review';

export function buildTaskRow(task: Task, day: DayOverview): TaskRow {
  const { laterMinutes } = day.plan;
  switch (task.kind) {
    case 'course':
      return { ...describeTask(task, day.rows), minutes: task.minutes, isDone: false };
    case 'review': {
      const labels = describeTask(task, day.rows);
      const note = laterMinutes > 0 ? `${labels.note}, and more as you read` : labels.note;
      return { ...labels, note, minutes: task.minutes + laterMinutes, isDone: false };
    }
    case 'reviewLater':
      return { title: REVIEW_TITLE, note: 'Opens after the next section', minutes: laterMinutes, isDone: false };
    case 'reviewDone': {
      const { toRetry } = day.left;
      const note = formatCount(task.cards, 'card') + (toRetry > 0 ? ` · ${formatCount(toRetry, 'card')} to retry` : '');
      return { title: REVIEW_TITLE, note, ...(toRetry > 0 && { path: '/review/#retry' }), minutes: 0, isDone: true };
    }
    case 'courseDone':
      return { ...describeFinishedSteps(task, day), minutes: 0, isDone: true };
  }
}

/**
 * The row is named after the first step that was finished today. With a deadline there can be several steps, and a
 * failed check is then named instead, so that it isn't hidden among them.
 */
function describeFinishedSteps(
  { sections, checks }: Extract<Task, { kind: 'courseDone' }>,
  day: DayOverview,
): Omit<TaskRow, 'minutes' | 'isDone'> {
  const { rows, today, plan, collection } = day;
  const steps = listStepsFinishedOn({ at: dayStartMs(today, rows.offset), offset: rows.offset }, rows).filter(
    ({ kind }) => kind === 'check' || sections > 0,
  );
  // A section whose cards were started before today was probably only reopened to look something up.
  const isNew = (finishedStep: FinishedStep): boolean =>
    finishedStep.kind === 'check' ||
    !collection?.deck.cards.some(
      ({ id, section }) =>
        section === finishedStep.section.id && (collection.rows.get(id)?.introducedDay ?? today) < today,
    );
  const failedCheck = steps.find(
    (finishedStep) => plan.deadline && finishedStep.kind === 'check' && !finishedStep.result.passed,
  );
  const step = failedCheck ?? steps.find(isNew) ?? steps[0];
  if (!step) return { title: 'The course', note: 'Finished for today', path: '/learn/' };
  // The keys of this object are displayed, as in "plus 1 more section and 1 check".
  const otherStepCounts = Object.entries({ section: sections, check: checks }).flatMap(([kind, count]) => {
    const otherCount =
      Math.min(count, steps.filter((finishedStep) => finishedStep.kind === kind).length) - Number(step.kind === kind);
    return otherCount > 0 ? [formatCount(otherCount, kind === step.kind ? `more ${kind}` : kind)] : [];
  });
  const moreText = otherStepCounts.length > 0 ? ` · plus ${otherStepCounts.join(' and ')}` : '';
  const { id } = step.module;
  if (step.kind === 'section') {
    return { title: step.section.title, note: `Finished${moreText}`, path: `/learn/${id}/${step.section.id}/` };
  }
  const { passed, right, of } = step.result;
  const retakeText = rows.passed.has(id) ? '' : `. ${describeRetake(step.module, day)}`;
  const note = `${passed ? 'Passed' : 'Not passed'} · ${right} of ${of}${moreText}${retakeText}`;
  return { title: `Check ${id}`, note, path: `/check/${id}/`, ...(!passed && { failedScore: right }) };
}
