/** What the learner can do in an attempt. Each step returns the new attempt, followed by the events that record it. */
import { assert } from '#base/assert.ts';
import type { Item } from '#content/questions/item.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { toStudyDay, type Instant } from '#study/scheduling/study-day.ts';
import {
  assessmentRules,
  findAssessedConcept,
  findItemBank,
  findNextItem,
  type Assessment,
  type AttemptItem,
} from '#study/assessment/assessment.ts';
import { computeScore, listQuestionIds, type AttemptAnswer, type DatedAttempt } from '#study/assessment/attempt.ts';
import { isCaseAnswer } from '#study/assessment/cases/case-answer.ts';
import type { ItemResponse } from '#study/assessment/item-kinds.ts';
import { getItemSectionId } from '#study/assessment/item-section.ts';
import { markResponse } from '#study/assessment/mark.ts';
import type { Confidence } from '#study/assessment/response.ts';
import { findSectionDoneDay } from './section-done-day.ts';
import type { Standing } from './standing.ts';

type BodyWithoutOutcome<Kind> = Omit<Extract<EventBody, { readonly kind: Kind }>, 'kind' | 'outcome'>;

/** An answer whose event still lacks its `outcome`, which depends on the card's memory when it's written. */
export type UngradedAnswer =
  | ({ readonly kind: 'itemAnswered' } & BodyWithoutOutcome<'checkAnswered'>)
  | ({ readonly kind: 'quizItemAnswered'; readonly isLapse: boolean } & BodyWithoutOutcome<'quizAnswered'>);

export type AttemptStep = readonly [attempt: DatedAttempt, ...events: (EventBody | UngradedAnswer)[]];

export interface AttemptContext {
  readonly assessment: Assessment;
  /** The sections that are done, in any way. */
  readonly knownSections: ReadonlySet<string>;
  /** Whether any core section isn't done, which makes an exam an early try. */
  readonly hasSectionsLeft?: boolean;
}

export function buildStartEvent({ kind, topic }: Assessment, started: DatedAttempt): EventBody {
  const { attempt, items, cases } = started;
  if (kind === 'check') return { kind: 'checkStarted', attempt, module: topic, items };
  if (kind === 'case') return { kind: 'caseStarted', attempt, case: items[0] ?? '' };
  return { kind: 'quizStarted', attempt, topic, items: listQuestionIds(started), ...(cases && { cases }) };
}

/** Marks the answer. The last one also finishes the attempt, so the log never has every answer but no result. */
export function answerItem(
  context: AttemptContext,
  attempt: DatedAttempt,
  { item, response, confidence }: { item: AttemptItem; response: ItemResponse; confidence: Confidence | null },
  now: Instant,
): AttemptStep {
  const keyConcept = findAssessedConcept(item.id, context.assessment)?.id;
  const answer: AttemptAnswer = {
    item: item.id,
    ...(item.kind !== 'case' && { objective: item.objective }),
    ...(keyConcept !== undefined && { keyConcept }),
    response,
    ...markResponse(item, response),
    confidence,
  };
  const event =
    item.kind === 'case' ? buildCaseEvent(context, attempt, answer) : buildAnswerEvent(context, attempt, item, answer);
  const updatedAttempt = { ...attempt, answers: [...attempt.answers, answer] };
  if (findNextItem(updatedAttempt, context.assessment)) return [updatedAttempt, event];
  const [finishedAttempt, ...finishEvents] = finishAttempt(context, updatedAttempt, now);
  return [finishedAttempt, event, ...finishEvents];
}

/** Scores the answers so far, leaving out an exam's cases. */
export function finishAttempt(context: AttemptContext, attempt: DatedAttempt, now: Instant): AttemptStep {
  const { kind, topic } = context.assessment;
  const scoredAnswers = attempt.answers.filter((answer) => kind === 'case' || !isCaseAnswer(answer));
  const score = computeScore(scoredAnswers, assessmentRules[kind].passMark);
  const finishedAttempt = { ...attempt, result: { ...score, at: now.at }, day: toStudyDay(now) };
  if (kind === 'case') return [finishedAttempt];
  if (kind === 'check') {
    return [finishedAttempt, { kind: 'checkFinished', attempt: attempt.attempt, module: topic, ...score }];
  }
  const missedConcepts = [
    ...new Set(attempt.answers.flatMap(({ isRight, keyConcept }) => (isRight ? [] : (keyConcept ?? [])))),
  ];
  const event = { kind: 'quizFinished', attempt: attempt.attempt, topic, ...score, missedConcepts } as const;
  return [finishedAttempt, kind === 'exam' && context.hasSectionsLeft ? { ...event, isEarly: true } : event];
}

/** A miss only comes back once the section in its event is done, and a check's event doesn't name one. */
export const isMissWaitingForLesson = (item: Item, { kind }: Assessment, standing: Standing): boolean =>
  kind !== 'check' && findSectionDoneDay(standing, getItemSectionId(item)) === undefined;

function buildCaseEvent({ assessment }: AttemptContext, { attempt }: DatedAttempt, answer: AttemptAnswer): EventBody {
  const { item, response, isRight } = answer;
  assert(response.kind === 'case', 'a case needs a case’s response');
  return { kind: 'caseAnswered', attempt, topic: assessment.topic, case: item, response, isRight };
}

function buildAnswerEvent(
  { assessment, knownSections }: AttemptContext,
  { attempt }: DatedAttempt,
  item: Item,
  { confidence, ...answer }: AttemptAnswer,
): UngradedAnswer {
  const { kind, topic } = assessment;
  const bank = findItemBank(item.id, assessment);
  const fields = {
    attempt,
    module: bank?.module.id ?? topic,
    ...answer,
    objective: item.objective,
    card: item.card,
    major: bank?.cardMajors[item.card] ?? 1,
  };
  if (kind === 'check') return { kind: 'itemAnswered', ...fields, confidence: confidence ?? 'think' };
  const section = getItemSectionId(item);
  // Grading the card would start it, so a quiz only does that once it has been taught. The mixed quiz asks nothing else.
  const canGrade = kind === 'mixed' || (kind === 'quiz' && knownSections.has(section));
  return { kind: 'quizItemAnswered', ...fields, topic, section, isLapse: canGrade && !answer.isRight };
}
