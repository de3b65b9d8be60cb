/** Explains to the learner what's wrong with a line in a backup. Each reason follows "Line 7 was left out:". */
import type { core } from 'zod/mini';

export const NOT_AN_EVENT_MESSAGE = 'it doesn’t contain anything saved by Quorum';

/** Matched against the start of an event's kind, so a new kind in an existing family doesn't need its own label. */
const EVENT_LABELS: readonly (readonly [RegExp, string])[] = [
  [/^(?:cardGraded|gradeUndone)/, 'a card review'],
  [/^explanation/, 'an explanation in your own words'],
  [/^(?:card|reset)/, 'a change to a card'],
  [/^(?:section|prompt)/, 'your progress in a section'],
  [/^concept/, 'your choice of a concept'],
  [/^check/, 'part of a check'],
  [/^quiz/, 'part of a quiz or the exam'],
  [/^(?:question|drill)/, 'an answer to a question'],
  [/^puzzle/, 'your progress in a puzzle'],
  [/^texts/, 'your own cards or notes'],
  [/^(?:rows|schedules|import)/, 'a card import'],
  [/^design/, 'a design review'],
  [/^setting/, 'a setting'],
];

/** Matched against a field's name. */
const FIELD_LABELS: readonly (readonly [RegExp, string])[] = [
  [/^(?:id|device|seq|seen)$/, 'the id of the device that saved it'],
  [/^(?:at|tick|offset|elapsedMs)$/, 'its time'],
  [/^(?:day|dueDay|lastDay|until)$/, 'a date'],
  [/^(?:grade|score|isRight|right|passed)$/, 'the result'],
  [/^(?:retention|memory|memoryBefore|stability|difficulty|outcome)$/, 'the schedule'],
  [/^(?:response|choice|answers|path)$/, 'the answer'],
  [/^(?:texts|prompt|answer|system|tags)$/, 'a text'],
  [/^(?:key|card|concept|section|module|item|puzzle|round|row|name|kind)$/, 'a name'],
  [/^(?:edits|rows|cards|items)$/, 'its list of entries'],
];

const findLabel = (table: typeof FIELD_LABELS, key: unknown): string | undefined =>
  typeof key === 'string' ? table.find(([pattern]) => pattern.test(key))?.[1] : undefined;

/**
 * Returns a reason such as "it contains a card review, but a date is impossible". `field` must match one of the
 * `FIELD_LABELS`.
 */
export function describeInvalidField(event: unknown, field: string, problem: string): string {
  return buildReason(event, [`${findLabel(FIELD_LABELS, field)} ${problem}`]);
}

function buildReason(event: unknown, problems: readonly string[]): string {
  const eventLabel = findLabel(EVENT_LABELS, getAtPath(event, ['kind'])) ?? 'an answer or change';
  return `it contains ${eventLabel}, but ${problems.join(' and ')}`;
}

const MAX_LISTED_PROBLEMS = 2;

/** Turns zod's issues into one reason. Each problem is named after the innermost field in its path that has a label. */
export function describeEventIssues(event: unknown, issues: readonly core.$ZodIssue[]): string {
  if (['id', 'kind'].every((field) => getAtPath(event, [field]) === undefined)) return NOT_AN_EVENT_MESSAGE;
  const problems = issues.map((issue) => {
    const fieldLabel = issue.path.map((key) => findLabel(FIELD_LABELS, key)).findLast(Boolean) ?? 'a detail';
    return `${fieldLabel} ${describeIssue(issue, getAtPath(event, issue.path))}`;
  });
  return buildReason(event, [...new Set(problems)].slice(0, MAX_LISTED_PROBLEMS));
}

function describeIssue({ code }: core.$ZodIssue, value: unknown): string {
  if (value === undefined || value === null || code === 'custom') return 'is missing';
  if (code !== 'too_big' && code !== 'too_small') return 'cannot be read';
  if (typeof value === 'number') return 'is impossible';
  return code === 'too_big' ? 'is too long' : 'is empty';
}

const getAtPath = (value: unknown, path: readonly PropertyKey[]): unknown =>
  path.reduce((parent, key) => (parent as Record<PropertyKey, unknown> | null | undefined)?.[key], value);
