import type { VNode } from 'preact';
import { estimateExamMinutes } from '#study/assessment/quiz-size.ts';
import type { QuizStatus } from '#study/progress/course/quiz-status.ts';
import { toStudyDay, type StudyDay } from '#study/scheduling/study-day.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Tile } from '#view/ui/drawing/tile.tsx';
import { formatDate } from '#view/features/formatting/format-date.ts';
import { EXAM_PATH } from './quiz-paths.ts';
import { QuizRing, formatUnfinishedStatus } from './quiz-status.tsx';

interface ExamTileProps {
  readonly itemCount: number;
  readonly caseCount: number;
  readonly status: QuizStatus | undefined;
}

/** Leads to the final exam, and shows its latest result or how much of it is answered. */
export function ExamTile({ itemCount, caseCount, status }: ExamTileProps): VNode {
  const { clock } = useServices();
  return (
    <Tile
      href={href(EXAM_PATH)}
      picture={<QuizRing status={status} itemCount={itemCount} />}
      kicker={`${estimateExamMinutes(itemCount, caseCount)} min`}
      title="Final exam"
      note={status ? formatExamStatus(status, toStudyDay(clock.now())) : 'Covers the key concepts'}
    />
  );
}

function formatExamStatus(status: QuizStatus, today: StudyDay): string {
  if (status.kind !== 'finished') return formatUnfinishedStatus(status);
  const { right, of, day } = status.result;
  return `${right} of ${of} on ${formatDate(day, today)}`;
}
