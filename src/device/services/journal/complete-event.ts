/**
 * The only code that turns a journal entry into events. An answer's due day depends on its card's memory state, and the
 * log may refuse a second answer, so this only happens when the entry is written, or its write is simulated.
 */
import { acceptsAnswerTo } from '#study/assessment/attempt.ts';
import { findCaseRecord } from '#study/assessment/cases/case-record.ts';
import { getGradeForCheckAnswer } from '#study/assessment/check-result.ts';
import type { Confidence } from '#study/assessment/response.ts';
import { ok, type Result } from '#base/result.ts';
import { getMajorRevision } from '#content/revision.ts';
import type { UngradedAnswer } from '#study/progress/course/attempt-steps.ts';
import type { EventBody, GradeOutcome } from '#study/progress/log/event.ts';
import { getEffectiveDueDay } from '#study/scheduling/next-day.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import {
  buildGradeOutcome,
  createCardGradedEvent,
  getMemoryBeforeGrade,
  previewGrades,
  type GradePreview,
} from '#device/services/study/grading.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import type { Services } from '../services.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import type { JournalEntry } from './journal.ts';
import { isDependent, type DependentAnswer } from './pending-event.ts';

type Dependencies = Pick<Services, 'progress' | 'content' | 'clock'>;
type Completion = Promise<Result<EventBody | null, StorageError>>;

/**
 * Returns the events to write for a journal entry. Returns none if the entry answers an item in an attempt, and another
 * tab or device has answered that item or finished the attempt in the meantime, or if it answers a prompt that already
 * has that day's answer.
 */
export async function completePendingEvents(
  entry: JournalEntry,
  { progress, content }: Omit<Dependencies, 'clock'>,
): Promise<Result<readonly EventBody[], StorageError>> {
  // Cards are scheduled from when the learner answered, which may be days before the answer is written.
  const services = { progress, content, clock: { now: () => entry } };
  const bodies: EventBody[] = [];
  for (const event of entry.events) {
    const body = isDependent(event) ? await completeAnswer(event, services) : ok(event);
    if (!body.ok) return body;
    if (body.value === null) return ok([]);
    bodies.push(body.value);
  }
  return ok(bodies);
}

/** Returns `null` if the log refuses the answer. */
async function completeAnswer(answer: DependentAnswer, services: Dependencies): Completion {
  const { progress, content, clock } = services;
  switch (answer.kind) {
    case 'recallAnswered': {
      const preview = await previewGrades(services, answer.card, answer.major);
      return preview.ok ? ok(createCardGradedEvent(preview.value, answer.grade, 'recall', answer.elapsedMs)) : preview;
    }
    case 'itemAnswered':
    case 'quizItemAnswered':
      return completeItemAnswer(answer, services);
    case 'caseAnswered': {
      const [exam, cases] = await Promise.all([progress.row('quiz', answer.attempt), progress.row('practice', 'all')]);
      if (!exam.ok) return exam;
      if (!cases.ok) return cases;
      if (exam.value) return ok(acceptsAnswerTo(exam.value, answer.case) ? answer : null);
      const record = findCaseRecord(cases.value?.cases ?? [], answer.case);
      return ok(record?.latest.attempt === answer.attempt ? null : answer);
    }
    case 'explanationGraded': {
      const prompt = await progress.row('card', answer.card);
      return prompt.ok ? ok(prompt.value?.lastDay === toStudyDay(clock.now()) ? null : answer) : prompt;
    }
    case 'roundPredicted': {
      const deck = answer.card === '' ? null : await content.deck().catch(nullIfUnavailable);
      const card = deck?.cards.find(({ id }) => id === answer.card);
      // If the prediction has no card, or the deck isn't on this device, write it without grading a card.
      if (!card) return ok({ ...answer, kind: 'puzzlePredicted', major: 1, outcome: null });
      const major = getMajorRevision(card);
      const preview = await previewGrades(services, card.id, major);
      if (!preview.ok) return preview;
      return ok({ ...answer, kind: 'puzzlePredicted', major, outcome: computeGradeOutcome(answer, preview.value) });
    }
  }
}

async function completeItemAnswer(answer: UngradedAnswer, services: Dependencies): Completion {
  const attempt = await services.progress.row(answer.kind === 'itemAnswered' ? 'check' : 'quiz', answer.attempt);
  if (!attempt.ok) return attempt;
  if (attempt.value && !acceptsAnswerTo(attempt.value, answer.item)) return ok(null);
  if (answer.kind === 'itemAnswered') {
    const preview = await previewGrades(services, answer.card, answer.major);
    if (!preview.ok) return preview;
    return ok({ ...answer, kind: 'checkAnswered', outcome: computeGradeOutcome(answer, preview.value) });
  }
  const { isLapse, ...fields } = answer;
  const preview = isLapse ? await previewGrades(services, answer.card, answer.major) : ok(null);
  if (!preview.ok) return preview;
  const outcome = preview.value && buildGradeOutcome(preview.value, 'again');
  return ok({ ...fields, kind: 'quizAnswered', outcome });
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
  return grade && buildGradeOutcome(preview, grade);
}
