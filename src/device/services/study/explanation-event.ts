import type { ExplainPrompt } from '#content/reference/explain-prompt.ts';
import { gradeCoveredPoints } from '#study/assessment/own-words-grade.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { buildGradeOutcome, type GradePreview } from './grading.ts';

/** A prompt has no revisions, because it gets a new ID if its answer changes. */
export const PROMPT_REVISION = 1;

/** Creates the event for an answer to an own-words prompt, whose grade comes from the points that it covered. */
export function createExplanationEvent(
  preview: GradePreview,
  { points }: Pick<ExplainPrompt, 'points'>,
  coveredIds: readonly string[],
): Extract<EventBody, { kind: 'explanationGraded' }> {
  const missedPoints = points.map(({ id }) => id).filter((id) => !coveredIds.includes(id));
  const grade = gradeCoveredPoints(points.length - missedPoints.length, points.length);
  const { dueDay, memoryBefore, retention } = buildGradeOutcome(preview, grade);
  return { kind: 'explanationGraded', card: preview.card, grade, dueDay, memoryBefore, retention, missedPoints };
}
