/**
 * Checks each line of a backup before it may enter the log. Only a restore loads this file, because zod is large. An
 * event is passed on as it was read, and not as zod parsed it, so that fields which a newer version added are kept.
 */
import * as z from 'zod/mini';
import type { ItemResponse } from '#study/assessment/item-kinds.ts';
import type { AnswerForms } from '#study/assessment/response.ts';
import { failed, ok, type Result } from '#base/result.ts';
import type { EventKind, EventOf, LogEvent } from '#study/progress/log/event.ts';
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

/** The latest time that a `Date` can hold, 275760-09-13. */
const LAST_MS = 8.64e15;

/** Unknown fields are kept, so this limits how deeply a file can nest values in them. */
const DEEPEST_NESTING = 16;

const shortText = z.string().check(z.minLength(1), z.maxLength(MAX_IDENTIFIER_CHARACTERS));
const text = z.string().check(z.maxLength(MAX_EVENT_CHARACTERS));
const count = z.int().check(z.minimum(0), z.maximum(1_000_000));
const fraction = z.number().check(z.minimum(0), z.maximum(1));
/** The earliest study day is −1, because the first moment of 1970 was still in 1969 west of Greenwich. */
const studyDay = z.int().check(z.minimum(-1), z.maximum(LAST_MS / DAY_MS));
const shortTexts = z.array(shortText).check(z.maxLength(1000));

const seq = z.int().check(z.minimum(1), z.maximum(MAX_SEQ));

const head = {
  id: z.string(),
  device: z.string(),
  seq,
  at: z.int().check(z.minimum(0), z.maximum(LAST_MS)),
  offset: z.number().check(z.minimum(-MAX_UTC_OFFSET_MINUTES), z.maximum(MAX_UTC_OFFSET_MINUTES)),
  tick: z.int(),
};
const anyEvent = z.looseObject({ ...head, kind: shortText });

const card = { card: shortText };
const section = { section: shortText, module: shortText };
const attempt = { attempt: shortText, module: shortText };
const revision = { major: z.int().check(z.minimum(1), z.maximum(1_000_000)) };
const outcome = {
  grade: z.enum(['again', 'hard', 'good', 'easy']),
  dueDay: studyDay,
  memoryBefore: shortText,
  retention: z.number().check(z.minimum(0.5), z.maximum(0.99)),
  isCardOnly: z.exactOptional(z.boolean()),
};
const confidence = z.enum(['guess', 'think', 'sure']);
const puzzleTry = {
  puzzle: shortText,
  round: shortText,
  rung: z.enum(['watch', 'lastMove', 'lastTwoMoves', 'alone']),
  hints: count,
  wrongClaims: count,
};
const choices = z.record(shortText, shortText);
const answerForms: { readonly [Form in keyof AnswerForms]: z.ZodMiniType<AnswerForms[Form]> } = {
  chosen: z.union([shortText, shortTexts]),
  order: shortTexts,
  matches: choices,
  value: z.number(),
  filled: choices,
};
/**
 * The log keeps answers of every kind, even of kinds that only a newer version knows. So this only checks that there is
 * an answer, in one of the forms that this version knows.
 */
const response = z
  .looseObject({ kind: shortText, ...z.partial(z.object(answerForms)).shape })
  .check(z.refine((given) => Object.keys(answerForms).some((form) => form in given)));

const writingEdit = z.looseObject({
  key: shortText,
  texts: z.exactOptional(z.record(shortText, text)),
  replaces: z.exactOptional(z.array(z.looseObject({ field: shortText, version: shortText })).check(z.maxLength(1000))),
  deletes: z.exactOptional(shortTexts),
  revives: z.exactOptional(shortTexts),
});

const importedRow = z.looseObject({
  row: shortText,
  checksums: choices,
  tags: text,
  sides: z.exactOptional(z.record(shortText, text)),
});

const importedSchedule = z.looseObject({
  ...card,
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

const schemas = acceptingEveryEvent({
  cardGraded: event('cardGraded', {
    ...card,
    ...revision,
    ...outcome,
    during: z.enum(['review', 'recall']),
    elapsedMs: z.number(),
  }),
  gradeUndone: event('gradeUndone', { ...card, target: shortText, day: studyDay }),
  cardSuspended: event('cardSuspended', card),
  cardResumed: event('cardResumed', card),
  cardBuried: event('cardBuried', { ...card, until: studyDay }),
  cardReset: event('cardReset', card),
  cardReworded: event('cardReworded', { ...card, prompt: text, answer: text }),
  sectionReached: event('sectionReached', {
    ...section,
    screen: count,
    step: z.optional(shortText),
    stepIndex: z.optional(count),
  }),
  sectionRead: event('sectionRead', section),
  sectionMarked: event('sectionMarked', { ...section, isKnown: z.boolean() }),
  promptAnswered: event('promptAnswered', { prompt: shortText, choice: shortText, isRight: z.boolean() }),
  conceptKept: event('conceptKept', { concept: shortText }),
  conceptDropped: event('conceptDropped', { concept: shortText }),
  checkStarted: event('checkStarted', { ...attempt, items: shortTexts }),
  checkAnswered: event('checkAnswered', {
    ...attempt,
    ...card,
    ...revision,
    item: shortText,
    objective: shortText,
    response: response as unknown as z.ZodMiniType<ItemResponse>,
    isRight: z.boolean(),
    score: fraction,
    confidence,
    outcome: z.nullable(z.looseObject(outcome)),
  }),
  checkFinished: event('checkFinished', { ...attempt, right: count, of: count, passed: z.boolean() }),
  questionAnswered: event('questionAnswered', { ...card, item: shortText, module: shortText, isRight: z.boolean() }),
  drillAnswered: event('drillAnswered', { family: shortText, level: count, isRight: z.boolean() }),
  cardsCrammed: event('cardsCrammed', {}),
  puzzlePredicted: event('puzzlePredicted', {
    ...card,
    ...revision,
    puzzle: shortText,
    round: shortText,
    choice: shortText,
    isRight: z.boolean(),
    confidence,
    outcome: z.nullable(z.looseObject(outcome)),
  }),
  puzzleAttempted: event('puzzleAttempted', { ...puzzleTry, path: z.array(count).check(z.maxLength(10_000)) }),
  puzzleSolved: event('puzzleSolved', {
    ...puzzleTry,
    moves: count,
    by: z.enum(['moves', 'claim']),
    isClean: z.boolean(),
    cards: shortTexts,
  }),
  textsWritten: event('textsWritten', {
    of: z.enum(writingKinds),
    version: shortText,
    edits: z.array(writingEdit).check(z.minLength(1), z.maxLength(MAX_EDITS_PER_EVENT)),
  }),
  rowsImported: event('rowsImported', {
    version: shortText,
    rows: z.array(importedRow).check(z.maxLength(MAX_EDITS_PER_EVENT)),
  }),
  importChanged: event('importChanged', {
    version: shortText,
    import: shortText,
    label: shortText,
    holds: shortTexts,
    releases: shortTexts,
  }),
  cardsPaired: event('cardsPaired', {
    version: shortText,
    pairs: z.array(z.looseObject({ row: shortText, key: shortText })).check(z.maxLength(MAX_EDITS_PER_EVENT)),
  }),
  schedulesImported: event('schedulesImported', {
    cards: z.array(importedSchedule).check(z.maxLength(MAX_EDITS_PER_EVENT)),
  }),
  deckNamed: event('deckNamed', { version: shortText, import: shortText, name: shortText, replaces: shortTexts }),
  importUndone: event('importUndone', { version: shortText }),
  designReviewSaved: event('designReviewSaved', {
    review: shortText,
    system: text,
    answers: z.record(shortText, text),
  }),
  designReviewDeleted: event('designReviewDeleted', { review: shortText }),
  // Settings of a newer version are kept. The reducer in `settings-projection.ts` ignores those that this version
  // cannot use.
  settingChanged: event('settingChanged', {
    name: z.string() as z.ZodMiniType<EventOf<'settingChanged'>['name']>,
    value: z.union([text, z.number(), z.boolean()]),
  }),
  clockCorrected: event('clockCorrected', {
    seen: z.array(z.looseObject({ device: shortText, seq })).check(z.maxLength(1000)),
  }),
});

function event<Kind extends EventKind, Shape extends z.core.$ZodLooseShape>(kind: Kind, shape: Shape) {
  return z.looseObject({ ...head, kind: z.literal(kind), ...shape });
}

type Schemas = { readonly [Kind in EventKind]: z.ZodMiniType<EventOf<Kind>> };

/** The type without `readonly`, and without the index signature that lets a loose object have unknown fields. */
type Plain<Value> = Value extends readonly (infer Element)[]
  ? Plain<Element>[]
  : Value extends object
    ? { -readonly [Key in keyof Value as unknown extends Value[Key] ? never : Key]: Plain<Value[Key]> }
    : Value;

/**
 * Compiles only if each schema accepts every event of its kind. The type `Schemas` alone does not ensure that: it would
 * allow a schema that lacks a member of a union. Without the grade `easy`, for instance, a schema would still fit
 * `Schemas`, but reject backups that the app itself has written.
 */
function acceptingEveryEvent<Given extends Schemas>(
  schemas: Given & {
    readonly [Kind in EventKind]: Plain<EventOf<Kind>> extends Plain<z.output<Given[Kind]>> ? unknown : never;
  },
): Schemas {
  return schemas;
}

/**
 * Returns the event unchanged, or the reason why the value is not a valid event. If this version does not know the
 * event, only its head is checked.
 */
export function validateEvent(value: unknown): Result<LogEvent, string> {
  if (isDeeperThan(value, DEEPEST_NESTING)) return failed(NOT_AN_EVENT_MESSAGE);
  const event = value as LogEvent;
  // The schema of a known kind checks the head too, so we do not lose time by checking the head separately as well.
  const isObject = typeof value === 'object' && value !== null;
  const parsed = (isObject && isKnownEvent(event) ? schemas[event.kind] : anyEvent).safeParse(value);
  if (!parsed.success) return failed(describeEventIssues(value, parsed.error.issues));
  const { id, device, seq, at, tick } = event;
  const named = parseEventId(id);
  if (named?.device !== device || named.seq !== seq) return failed(describeInvalidField(event, 'id', 'cannot be read'));
  if (tick < at || tick > getMaxTick(at)) return failed(describeInvalidField(event, 'tick', 'is impossible'));
  return ok(event);
}

function isDeeperThan(value: unknown, levels: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return levels === 0 || Object.values(value).some((inner) => isDeeperThan(inner, levels - 1));
}
