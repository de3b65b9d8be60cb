/**
 * Turns an answer into an event that also grades its card. The due day depends on the card's memory state, so this only
 * happens when the answer is written to the log.
 */
import { acceptsAnswerTo } from '#study/assessment/attempt.ts';
import { findCaseRecord } from '#study/assessment/cases/case-record.ts';
import { getGradeForCheckAnswer } from '#study/assessment/check-result.ts';
import type { Confidence } from '#study/assessment/response.ts';
import { ok, type Result } from '#base/result.ts';
import { getMajorRevision } from '#content/revision.ts';
import type { EventBody, GradeOutcome } from '#study/progress/log/event.ts';
import { computeMemoryDigest } from '#study/scheduling/card-schedule.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import { getEffectiveDueDay } from '#study/scheduling/next-day.ts';
import { type Instant, toStudyDay } from '#study/scheduling/study-day.ts';
import {
  createCardGradedEvent,
  getMemoryBeforeGrade,
  previewGrades,
  type GradePreview,
} from '#device/services/study/grading.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import type { Services } from '../services.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import type { JournalEntry } from './journal.ts';
import { isUnscheduled, type UnscheduledAnswer } from './pending-event.ts';

type Dependencies = Pick<Services, 'progress' | 'content'>;

/**
 * Returns the events to write for a journal entry. Returns none if the entry answers an item in an attempt, and another
 * tab or device has answered that item or finished the attempt in the meantime, or if it answers a prompt that already
 * has that day's answer.
 */
export async function completePendingEvents(
  entry: JournalEntry,
  services: Dependencies,
): Promise<Result<readonly EventBody[], StorageError>> {
  const bodies: EventBody[] = [];
  for (const event of entry.events) {
    if (event.kind === 'itemAnswered' || event.kind === 'quizItemAnswered') {
      const attempt = await services.progress.row(event.kind === 'itemAnswered' ? 'check' : 'quiz', event.attempt);
      if (!attempt.ok) return attempt;
      if (attempt.value && !acceptsAnswerTo(attempt.value, event.item)) return ok([]);
    }
    if (event.kind === 'caseAnswered') {
      const isRefused = await isCaseAnswered(event, services);
      if (!isRefused.ok) return isRefused;
      if (isRefused.value) return ok([]);
    }
    if (event.kind === 'explanationGraded') {
      const prompt = await services.progress.row('card', event.card);
      if (!prompt.ok) return prompt;
      if (prompt.value?.lastDay === toStudyDay(entry)) return ok([]);
    }
    const body = isUnscheduled(event) ? await completeEvent(event, entry, services) : ok(event);
    if (!body.ok) return body;
    bodies.push(body.value);
  }
  return ok(bodies);
}

async function isCaseAnswered(
  answer: Extract<EventBody, { readonly kind: 'caseAnswered' }>,
  { progress }: Dependencies,
): Promise<Result<boolean, StorageError>> {
  const [exam, practice] = await Promise.all([progress.row('quiz', answer.attempt), progress.row('practice', 'all')]);
  if (!exam.ok) return exam;
  if (!practice.ok) return practice;
  if (exam.value) return ok(!acceptsAnswerTo(exam.value, answer.case));
  return ok(findCaseRecord(practice.value?.cases ?? [], answer.case)?.latest.attempt === answer.attempt);
}

/** `time` is when the learner answered, which may be days before the answer is written. */
async function completeEvent(
  answer: UnscheduledAnswer,
  time: Instant,
  { progress, content }: Dependencies,
): Promise<Result<EventBody, StorageError>> {
  const previewAtAnswerTime = (card: string, major: number) =>
    previewGrades({ progress, clock: { now: () => time } }, card, major);
  switch (answer.kind) {
    case 'recallAnswered': {
      const preview = await previewAtAnswerTime(answer.card, answer.major);
      return preview.ok ? ok(createCardGradedEvent(preview.value, answer.grade, 'recall', answer.elapsedMs)) : preview;
    }
    case 'itemAnswered': {
      const preview = await previewAtAnswerTime(answer.card, answer.major);
      return preview.ok
        ? ok({ ...answer, kind: 'checkAnswered', outcome: computeGradeOutcome(answer, preview.value) })
        : preview;
    }
    case 'quizItemAnswered': {
      const { isLapse, ...fields } = answer;
      if (!isLapse) return ok({ ...fields, kind: 'quizAnswered', outcome: null });
      const preview = await previewAtAnswerTime(answer.card, answer.major);
      return preview.ok
        ? ok({ ...fields, kind: 'quizAnswered', outcome: buildOutcome('again', preview.value) })
        : preview;
    }
    case 'roundPredicted': {
      const deck = answer.card === '' ? null : await content.deck().catch(nullIfUnavailable);
      const card = deck?.cards.find(({ id }) => id === answer.card);
      // If the prediction has no card, or the deck isn't on this device, write it without grading a card.
      if (!card) return ok({ ...answer, kind: 'puzzlePredicted', major: 1, outcome: null });
      const major = getMajorRevision(card);
      const preview = await previewAtAnswerTime(card.id, major);
      if (!preview.ok) return preview;
      return ok({ ...answer, kind: 'puzzlePredicted', major, outcome: computeGradeOutcome(answer, preview.value) });
    }
  }
}

/**
 * Works out how a check answer or a puzzle prediction grades its card. Returns `null` if it leaves the card unchanged.
 */
function computeGradeOutcome(
  { isRight, confidence }: { readonly isRight: boolean; readonly confidence: Confidence },
  preview: GradePreview,
): GradeOutcome | null {
  const { row, today } = preview;
  const isIntroduced = getMemoryBeforeGrade(preview.card, preview.major, row).memory !== null;
  // A suspended card is never due.
  const dueDay = row === undefined || row.isSuspended ? null : getEffectiveDueDay(row, today);
  const isDue = isIntroduced && dueDay !== null && dueDay <= today;
  const grade = getGradeForCheckAnswer({ isRight, confidence, isIntroduced, isDue });
  return grade && buildOutcome(grade, preview);
}

function buildOutcome(grade: Grade, { card, major, row, retention, dueDays }: GradePreview): GradeOutcome {
  const memoryBefore = computeMemoryDigest(getMemoryBeforeGrade(card, major, row));
  return { grade, dueDay: dueDays[grade], memoryBefore, retention, isCardOnly: true };
}
