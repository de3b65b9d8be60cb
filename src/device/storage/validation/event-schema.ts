/**
 * Validates events from backups and sync files before they're added to the log. zod is large, so this file is only
 * loaded when it's needed. The original event is passed on, instead of zod's parsed copy, so that fields added by newer
 * versions are preserved.
 */
import * as z from 'zod/mini';
import type { ItemResponse } from '#study/assessment/item-kinds.ts';
import type { AnswerForms } from '#study/assessment/response.ts';
import { failed, ok, type Result } from '#base/result.ts';
import type { EventKind, EventOf, LogEvent, ProgressEvent } from '#study/progress/log/event.ts';
import {
  MAX_UTC_OFFSET_MINUTES,
  MAX_SEQ,
  MAX_EVENT_CHARACTERS,
  MAX_IDENTIFIER_CHARACTERS,
} from '#study/progress/log/log-limits.ts';
import { getMaxTick, parseEventId } from '#study/progress/log/event-order.ts';
import { isKnownEvent } from '#study/progress/projections/subjects.ts';
import { MAX_EDITS_PER_EVENT } from '#study/progress/writing/writing-edits.ts';
import { writingKinds } from '#study/progress/writing/writing.ts';
import { MAX_INTERVAL_DAYS } from '#study/scheduling/fuzz.ts';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { describeInvalidField, NOT_AN_EVENT_MESSAGE, describeEventIssues } from './describe-invalid-event.ts';

/** The latest time that a `Date` can represent, 275760-09-13. */
const MAX_DATE_MS = 8.64e15;

/** Unknown fields are preserved, so this limits how deeply a file can nest values inside them. */
const MAX_NESTING_DEPTH = 16;

const shortText = z.string().check(z.minLength(1), z.maxLength(MAX_IDENTIFIER_CHARACTERS));
const text = z.string().check(z.maxLength(MAX_EVENT_CHARACTERS));
const count = z.int().check(z.minimum(0), z.maximum(1_000_000));
const fraction = z.number().check(z.minimum(0), z.maximum(1));
/** The earliest study day is −1, because at the Unix epoch it was still 1969 west of Greenwich. */
const studyDay = z.int().check(z.minimum(-1), z.maximum(MAX_DATE_MS / DAY_MS));
const shortTexts = z.array(shortText).check(z.maxLength(1000));

const seqSchema = z.int().check(z.minimum(1), z.maximum(MAX_SEQ));

/** The fields that every event has. */
const headFields = {
  id: z.string(),
  device: z.string(),
  seq: seqSchema,
  at: z.int().check(z.minimum(0), z.maximum(MAX_DATE_MS)),
  offset: z.number().check(z.minimum(-MAX_UTC_OFFSET_MINUTES), z.maximum(MAX_UTC_OFFSET_MINUTES)),
  tick: z.int(),
};
const anyEvent = z.looseObject({ ...headFields, kind: shortText });

const cardFields = { card: shortText };
const sectionFields = { section: shortText, module: shortText };
const attemptFields = { attempt: shortText, module: shortText };
const quizFields = { attempt: shortText, topic: shortText };
const revisionFields = { major: z.int().check(z.minimum(1), z.maximum(1_000_000)) };
const outcomeFields = {
  grade: z.enum(['again', 'hard', 'good', 'easy']),
  dueDay: studyDay,
  memoryBefore: shortText,
  retention: z.number().check(z.minimum(0.5), z.maximum(0.99)),
  isCardOnly: z.exactOptional(z.boolean()),
};
const confidence = z.enum(['guess', 'think', 'sure']);
const puzzleAttemptFields = {
  puzzle: shortText,
  round: shortText,
  rung: z.enum(['watch', 'lastMove', 'lastTwoMoves', 'alone']),
  hints: count,
  wrongClaims: count,
};
const shortTextMap = z.record(shortText, shortText);
const answerForms: { readonly [Form in keyof AnswerForms]: z.ZodMiniType<AnswerForms[Form]> } = {
  chosen: z.union([shortText, shortTexts]),
  order: shortTexts,
  matches: shortTextMap,
  value: z.number(),
  filled: shortTextMap,
};
/**
 * The log keeps answers of every kind, including kinds that only a newer version knows. So this only checks that
 * there's an answer in one of the forms that this version knows.
 */
const response = z
  .looseObject({ kind: shortText, ...z.partial(z.object(answerForms)).shape })
  .check(z.refine((candidate) => Object.keys(answerForms).some((form) => form in candidate)));

const answerFields = {
  ...cardFields,
  ...revisionFields,
  item: shortText,
  objective: shortText,
  response: response as unknown as z.ZodMiniType<ItemResponse>,
  isRight: z.boolean(),
  score: fraction,
  outcome: z.nullable(z.looseObject(outcomeFields)),
};
const scoreFields = { right: count, of: count, passed: z.boolean() };

const writingEdit = z.looseObject({
  key: shortText,
  texts: z.exactOptional(z.record(shortText, text)),
  replaces: z.exactOptional(z.array(z.looseObject({ field: shortText, version: shortText })).check(z.maxLength(1000))),
  deletes: z.exactOptional(shortTexts),
  revives: z.exactOptional(shortTexts),
});

const importedRow = z.looseObject({
  row: shortText,
  checksums: shortTextMap,
  tags: text,
  sides: z.exactOptional(z.record(shortText, text)),
});

const importedSchedule = z.looseObject({
  ...cardFields,
  memory: z.nullable(
    z.looseObject({
      stability: z.number().check(z.minimum(0.01), z.maximum(MAX_INTERVAL_DAYS)),
      difficulty: z.number().check(z.minimum(1), z.maximum(10)),
      lastDay: studyDay,
      dueDay: studyDay,
    }),
  ),
  isSuspended: z.exactOptional(z.boolean()),
});

/** One schema for each kind of event. The fields are explained in `src/study/progress/log/event.ts`. */
const schemas = assertAcceptsEveryEvent({
  cardGraded: eventSchema('cardGraded', {
    ...cardFields,
    ...revisionFields,
    ...outcomeFields,
    during: z.enum(['review', 'recall']),
    elapsedMs: z.number(),
  }),
  explanationGraded: eventSchema('explanationGraded', { ...cardFields, ...outcomeFields, missedPoints: shortTexts }),
  gradeUndone: eventSchema('gradeUndone', { ...cardFields, target: shortText, day: studyDay }),
  cardSuspended: eventSchema('cardSuspended', cardFields),
  cardResumed: eventSchema('cardResumed', cardFields),
  cardBuried: eventSchema('cardBuried', { ...cardFields, until: studyDay }),
  cardReset: eventSchema('cardReset', cardFields),
  resetUndone: eventSchema('resetUndone', { ...cardFields, target: shortText }),
  cardReworded: eventSchema('cardReworded', { ...cardFields, prompt: text, answer: text }),
  sectionReached: eventSchema('sectionReached', {
    ...sectionFields,
    screen: count,
    step: z.optional(shortText),
    stepIndex: z.optional(count),
  }),
  sectionRead: eventSchema('sectionRead', sectionFields),
  sectionMarked: eventSchema('sectionMarked', { ...sectionFields, isKnown: z.boolean() }),
  promptAnswered: eventSchema('promptAnswered', { prompt: shortText, choice: shortText, isRight: z.boolean() }),
  conceptKept: eventSchema('conceptKept', { concept: shortText }),
  conceptDropped: eventSchema('conceptDropped', { concept: shortText }),
  checkStarted: eventSchema('checkStarted', { ...attemptFields, items: shortTexts }),
  checkAnswered: eventSchema('checkAnswered', { ...attemptFields, ...answerFields, confidence }),
  checkFinished: eventSchema('checkFinished', { ...attemptFields, ...scoreFields }),
  quizStarted: eventSchema('quizStarted', { ...quizFields, items: shortTexts, cases: z.exactOptional(shortTexts) }),
  quizAnswered: eventSchema('quizAnswered', {
    ...quizFields,
    ...sectionFields,
    ...answerFields,
    keyConcept: z.optional(shortText),
  }),
  quizFinished: eventSchema('quizFinished', {
    ...quizFields,
    ...scoreFields,
    missedConcepts: shortTexts,
    isEarly: z.optional(z.boolean()),
  }),
  caseStarted: eventSchema('caseStarted', { attempt: shortText, case: shortText }),
  caseAnswered: eventSchema('caseAnswered', {
    ...quizFields,
    case: shortText,
    response: z.looseObject({ kind: z.literal('case'), filled: shortTextMap }),
    isRight: z.boolean(),
  }),
  practicePostponed: eventSchema('practicePostponed', { topic: shortText }),
  questionSeen: eventSchema('questionSeen', { item: shortText }),
  questionAnswered: eventSchema('questionAnswered', {
    ...cardFields,
    item: shortText,
    module: shortText,
    isRight: z.boolean(),
  }),
  drillAnswered: eventSchema('drillAnswered', { family: shortText, level: count, isRight: z.boolean() }),
  cardsCrammed: eventSchema('cardsCrammed', {}),
  puzzlePredicted: eventSchema('puzzlePredicted', {
    ...cardFields,
    ...revisionFields,
    puzzle: shortText,
    round: shortText,
    choice: shortText,
    isRight: z.boolean(),
    confidence,
    outcome: z.nullable(z.looseObject(outcomeFields)),
  }),
  puzzleAttempted: eventSchema('puzzleAttempted', {
    ...puzzleAttemptFields,
    path: z.array(count).check(z.maxLength(10_000)),
  }),
  puzzleSolved: eventSchema('puzzleSolved', {
    ...puzzleAttemptFields,
    moves: count,
    by: z.enum(['moves', 'claim']),
    isClean: z.boolean(),
    cards: shortTexts,
  }),
  textsWritten: eventSchema('textsWritten', {
    of: z.enum(writingKinds),
    version: shortText,
    edits: z.array(writingEdit).check(z.minLength(1), z.maxLength(MAX_EDITS_PER_EVENT)),
  }),
  rowsImported: eventSchema('rowsImported', {
    version: shortText,
    rows: z.array(importedRow).check(z.maxLength(MAX_EDITS_PER_EVENT)),
  }),
  importChanged: eventSchema('importChanged', {
    version: shortText,
    import: shortText,
    label: shortText,
    holds: shortTexts,
    releases: shortTexts,
    mayBeFromAnki: z.exactOptional(z.boolean()),
  }),
  cardsPaired: eventSchema('cardsPaired', {
    version: shortText,
    pairs: z.array(z.looseObject({ row: shortText, key: shortText })).check(z.maxLength(MAX_EDITS_PER_EVENT)),
  }),
  schedulesImported: eventSchema('schedulesImported', {
    cards: z.array(importedSchedule).check(z.maxLength(MAX_EDITS_PER_EVENT)),
  }),
  deckNamed: eventSchema('deckNamed', { version: shortText, import: shortText, name: shortText, replaces: shortTexts }),
  importUndone: eventSchema('importUndone', { version: shortText }),
  designReviewSaved: eventSchema('designReviewSaved', {
    review: shortText,
    system: text,
    answers: z.record(shortText, text),
  }),
  designReviewDeleted: eventSchema('designReviewDeleted', { review: shortText }),
  // Settings from newer versions are kept. The reducer in `settings-projection.ts` ignores any that this version can't
  // use.
  settingChanged: eventSchema('settingChanged', {
    name: z.string() as z.ZodMiniType<EventOf<'settingChanged'>['name']>,
    value: z.union([text, z.number(), z.boolean()]),
  }),
  clockCorrected: eventSchema('clockCorrected', {
    seen: z.array(z.looseObject({ device: shortText, seq: seqSchema })).check(z.maxLength(1000)),
  }),
});

function eventSchema<Kind extends EventKind, Shape extends z.core.$ZodLooseShape>(kind: Kind, shape: Shape) {
  return z.looseObject({ ...headFields, kind: z.literal(kind), ...shape });
}

type EventSchemas = { readonly [Kind in EventKind]: z.ZodMiniType<EventOf<Kind>> };

/** Recursively removes `readonly`, and the index signature that lets a loose object have unknown fields. */
type StripModifiers<Value> = Value extends readonly (infer Element)[]
  ? StripModifiers<Element>[]
  : Value extends object
    ? { -readonly [Key in keyof Value as unknown extends Value[Key] ? never : Key]: StripModifiers<Value[Key]> }
    : Value;

/**
 * A compile-time check that each schema accepts every event of its kind. The `EventSchemas` type alone would allow a
 * schema that's missing a union member. For example, a schema without the grade `easy` would still type-check, but
 * would reject backups that the app itself wrote.
 */
function assertAcceptsEveryEvent<ActualSchemas extends EventSchemas>(
  actualSchemas: ActualSchemas & {
    readonly [Kind in EventKind]: StripModifiers<EventOf<Kind>> extends StripModifiers<z.output<ActualSchemas[Kind]>>
      ? unknown
      : never;
  },
): EventSchemas {
  return actualSchemas;
}

/**
 * Returns the event unchanged, or the reason why the value isn't a valid event. If this version doesn't know the
 * event's kind, only `kind` and the `headFields` are checked.
 */
export function validateEvent(value: unknown): Result<LogEvent, string> {
  if (isDeeperThan(value, MAX_NESTING_DEPTH)) return failed(NOT_AN_EVENT_MESSAGE);
  const event = value as LogEvent;
  // Each known kind's schema includes the head, so there's no need to spend time checking the head separately.
  const isObject = typeof value === 'object' && value !== null;
  const schema = isObject && isKnownEvent(event) ? schemas[event.kind] : anyEvent;
  // `validate` is faster than parsing, but doesn't say what's wrong.
  if (!z.validate(schema, value)) {
    return failed(describeEventIssues(value, schema.safeParse(value).error?.issues ?? []));
  }
  const { id, device, seq, at, tick } = event;
  const idParts = parseEventId(id);
  if (idParts?.device !== device || idParts.seq !== seq) {
    return failed(describeInvalidField(event, 'id', 'cannot be read'));
  }
  if (tick < at || tick > getMaxTick(at)) return failed(describeInvalidField(event, 'tick', 'is impossible'));
  if (isKnownEvent(event) && hasImpossibleScore(event)) {
    return failed(describeInvalidField(event, 'score', 'is impossible'));
  }
  return ok(event);
}

/**
 * A failed 0 of 0 is possible: the app writes it if an update removes every question of an attempt that has no answers
 * yet. The pass mark isn't checked, because it has differed between releases.
 */
function hasImpossibleScore(event: ProgressEvent): boolean {
  if (event.kind !== 'checkFinished' && event.kind !== 'quizFinished') return false;
  return event.right > event.of || (event.passed && event.right === 0);
}

function isDeeperThan(value: unknown, maxDepth: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  if (maxDepth === 0) return true;
  // Unlike `Object.values`, this doesn't allocate an array for every object in the log.
  for (const key in value) if (isDeeperThan((value as Record<string, unknown>)[key], maxDepth - 1)) return true;
  return false;
}
