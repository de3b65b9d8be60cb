/** Says in a learner's words what is wrong with a line of a backup. Each reason follows "Line 7 was left out:". */
import type { core } from 'zod/mini';

export const NOT_AN_EVENT_MESSAGE = 'it doesn’t contain anything saved by Quorum';

/** By how the kind of an event starts, so that a new kind of a known family needs no words of its own. */
const subjects: readonly (readonly [RegExp, string])[] = [
  [/^(?:cardGraded|gradeUndone)/, 'a card review'],
  [/^card/, 'a change to a card'],
  [/^(?:section|prompt)/, 'your progress in a section'],
  [/^concept/, 'your choice of a concept'],
  [/^check/, 'part of a check'],
  [/^(?:question|drill)/, 'an answer to a question'],
  [/^puzzle/, 'your progress in a puzzle'],
  [/^texts/, 'your own cards or notes'],
  [/^(?:rows|schedules|import)/, 'a card import'],
  [/^design/, 'a design review'],
  [/^setting/, 'a setting'],
];

/** What the fields of events stand for. */
const parts: readonly (readonly [RegExp, string])[] = [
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

const wordsIn = (table: typeof parts, key: unknown): string | undefined =>
  typeof key === 'string' ? table.find(([pattern]) => pattern.test(key))?.[1] : undefined;

/** As in "it holds a review of a card, but a date is impossible". */
export function describeInvalidField(event: unknown, field: string, fault: string): string {
  return sentenceOf(event, [`${wordsIn(parts, field)} ${fault}`]);
}

function sentenceOf(event: unknown, faults: readonly string[]): string {
  const subject = wordsIn(subjects, valueAt(event, ['kind'])) ?? 'an answer or change';
  return `it contains ${subject}, but ${faults.join(' and ')}`;
}

const MOST_FAULTS = 2;

export function describeEventIssues(event: unknown, issues: readonly core.$ZodIssue[]): string {
  if (['id', 'kind'].every((field) => valueAt(event, [field]) === undefined)) return NOT_AN_EVENT_MESSAGE;
  const faults = issues.map((issue) => {
    const part = issue.path.map((key) => wordsIn(parts, key)).findLast(Boolean) ?? 'a detail';
    return `${part} ${faultOf(issue, valueAt(event, issue.path))}`;
  });
  return sentenceOf(event, [...new Set(faults)].slice(0, MOST_FAULTS));
}

function faultOf({ code }: core.$ZodIssue, value: unknown): string {
  if (value === undefined || value === null || code === 'custom') return 'is missing';
  if (code !== 'too_big' && code !== 'too_small') return 'cannot be read';
  if (typeof value === 'number') return 'is impossible';
  return code === 'too_big' ? 'is too long' : 'is empty';
}

const valueAt = (value: unknown, path: readonly PropertyKey[]): unknown =>
  path.reduce((within, key) => (within as Record<PropertyKey, unknown> | null | undefined)?.[key], value);
