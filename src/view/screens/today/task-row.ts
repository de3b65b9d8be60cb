/** What a row of Today's list says. */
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

const REVIEW = 'Today’s review';

export function buildTaskRow(task: Task, day: DayOverview): TaskRow {
  const { laterMinutes } = day.plan;
  switch (task.kind) {
    case 'course':
      return { ...describeTask(task, day.rows), minutes: task.minutes, isDone: false };
    case 'review': {
      const words = describeTask(task, day.rows);
      const note = laterMinutes > 0 ? `${words.note}, and more as you read` : words.note;
      return { ...words, note, minutes: task.minutes + laterMinutes, isDone: false };
    }
    case 'reviewLater':
      return { title: REVIEW, note: 'Opens after the next section', minutes: laterMinutes, isDone: false };
    case 'reviewDone': {
      const { toRetry } = day.left;
      const note = formatCount(task.cards, 'card') + (toRetry > 0 ? ` · ${formatCount(toRetry, 'card')} to retry` : '');
      return { title: REVIEW, note, ...(toRetry > 0 && { path: '/review/#retry' }), minutes: 0, isDone: true };
    }
    case 'courseDone':
      return { ...finishedWords(task, day), minutes: 0, isDone: true };
  }
}

/** The task keeps the name of the day's first step. A deadline asks for several, and then a failed check must not hide among them. */
function finishedWords(
  { sections, checks }: Extract<Task, { kind: 'courseDone' }>,
  day: DayOverview,
): Omit<TaskRow, 'minutes' | 'isDone'> {
  const { rows, today, plan, collection } = day;
  const steps = listStepsFinishedOn({ at: dayStartMs(today, rows.offset), offset: rows.offset }, rows).filter(
    ({ kind }) => kind === 'check' || sections > 0,
  );
  // A section whose cards were started before today was probably only reopened to look something up.
  const isNew = (step: FinishedStep): boolean =>
    step.kind === 'check' ||
    !collection?.deck.cards.some(
      ({ id, section }) => section === step.section.id && (collection.rows.get(id)?.introducedDay ?? today) < today,
    );
  const failed = steps.find((step) => plan.deadline && step.kind === 'check' && !step.result.passed);
  const step = failed ?? steps.find(isNew) ?? steps[0];
  if (!step) return { title: 'The course', note: 'Finished for today', path: '/learn/' };
  const others = Object.entries({ section: sections, check: checks }).flatMap(([kind, count]) => {
    const rest = Math.min(count, steps.filter((each) => each.kind === kind).length) - Number(step.kind === kind);
    return rest > 0 ? [formatCount(rest, kind === step.kind ? `more ${kind}` : kind)] : [];
  });
  const more = others.length > 0 ? ` · plus ${others.join(' and ')}` : '';
  const { id } = step.module;
  if (step.kind === 'section') {
    return { title: step.section.title, note: `Finished${more}`, path: `/learn/${id}/${step.section.id}/` };
  }
  const { passed, right, of } = step.result;
  const retake = rows.passed.has(id) ? '' : `. ${describeRetake(step.module, day)}`;
  const note = `${passed ? 'Passed' : 'Not passed'} · ${right} of ${of}${more}${retake}`;
  return { title: `Check ${id}`, note, path: `/check/${id}/`, ...(!passed && { failedScore: right }) };
}
