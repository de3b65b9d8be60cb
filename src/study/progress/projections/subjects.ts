/**
 * Says which rows an event changes. A row is computed only from the events of its subject, so the log is indexed by
 * these subjects.
 */
import { answerForms } from '#study/assessment/response.ts';
import { toStudyDay, type Instant } from '#study/scheduling/study-day.ts';
import type { EventKind, EventOf, LogEvent, ProgressEvent } from '#study/progress/log/event.ts';
import type { Subject, SubjectKind } from './rows.ts';
import { writingKinds } from '#study/progress/writing/writing.ts';

type SubjectsOfKind = { readonly [Kind in EventKind]: (event: EventOf<Kind>) => readonly Subject[] };

/** These prompts only record that a section has ended or that an extra step was passed over. */
const NO_ANSWER = /^first-half:|#seen:/;

const subjects: SubjectsOfKind = {
  cardGraded: (event) => [`card:${event.card}`, dayOf(event)],
  gradeUndone: ({ card, day }) => [`card:${card}`, `day:${day}`],
  cardSuspended: ({ card }) => [`card:${card}`],
  cardResumed: ({ card }) => [`card:${card}`],
  cardBuried: ({ card }) => [`card:${card}`],
  cardReset: ({ card }) => [`card:${card}`],
  cardReworded: ({ card }) => [`card:${card}`, `wording:${card}`],
  sectionReached: ({ section }) => [`section:${section}`, 'courseOrder:all'],
  sectionRead: (event) => [`section:${event.section}`, 'courseOrder:all', dayOf(event)],
  sectionMarked: ({ section }) => [`section:${section}`, 'courseOrder:all'],
  promptAnswered: (event) => [`prompt:${event.prompt}`, ...(NO_ANSWER.test(event.prompt) ? [] : [dayOf(event)])],
  conceptKept: ({ concept }) => [`concept:${concept}`],
  conceptDropped: ({ concept }) => [`concept:${concept}`],
  checkStarted: ({ attempt }) => [`check:${attempt}`, 'courseOrder:all'],
  checkAnswered: (event) => {
    const answered: Subject[] = [`check:${event.attempt}`, 'courseOrder:all', 'calibration:all', 'practice:all'];
    return event.outcome === null ? [...answered, dayOf(event)] : [...answered, `card:${event.card}`, dayOf(event)];
  },
  checkFinished: (event) => [`check:${event.attempt}`, 'courseOrder:all', dayOf(event)],
  questionAnswered: (event) => ['practice:all', dayOf(event)],
  drillAnswered: (event) => ['practice:all', dayOf(event)],
  cardsCrammed: (event) => [dayOf(event)],
  puzzlePredicted: (event) => {
    const own: Subject = `puzzle:${event.puzzle}`;
    return event.outcome === null ? [own, dayOf(event)] : [own, `card:${event.card}`, dayOf(event)];
  },
  puzzleAttempted: (event) => [`puzzle:${event.puzzle}`, ...(event.path.length > 0 ? [dayOf(event)] : [])],
  puzzleSolved: (event) => [`puzzle:${event.puzzle}`, dayOf(event)],
  textsWritten: ({ of, edits, at, offset }) => [
    ...edits.flatMap(({ key }): Subject[] => (of === 'wording' ? [`wording:${key}`, `card:${key}`] : [`${of}:${key}`])),
    ...(of === 'ownCard' ? (['ownDeck:all'] as const) : []),
    ...(of === 'answer' ? [dayOf({ at, offset })] : []),
  ],
  schedulesImported: ({ cards }) => [...cards.map(({ card }): Subject => `card:${card}`), 'ownDeck:all'],
  // Only the next import needs this, and it reads it from the log.
  rowsImported: () => [],
  importChanged: () => ['imports:all'],
  cardsPaired: () => ['imports:all'],
  deckNamed: () => ['imports:all'],
  importUndone: () => ['imports:all'],
  designReviewSaved: ({ review }) => [`designReview:${review}`],
  designReviewDeleted: ({ review }) => [`designReview:${review}`],
  settingChanged: () => ['settings:all'],
  // A correction changes the order of events, but adds nothing to any row.
  clockCorrected: () => [],
};

/** The subjects of an event; none for an event that this version does not know. */
export function getEventSubjects(event: LogEvent): readonly Subject[] {
  if (!isKnownEvent(event)) return [];
  return (subjects[event.kind] as (event: ProgressEvent) => readonly Subject[])(event);
}

/**
 * Whether this version knows the event's kind and also the form of its answer or the kind of its writing. The log also keeps
 * the events that this version does not know, and they count as soon as a newer version knows them.
 */
export function isKnownEvent(event: LogEvent): event is ProgressEvent {
  if (event.kind === 'textsWritten') return !hasUnknownWriting(event);
  return Object.hasOwn(subjects, event.kind) && !(event.kind === 'checkAnswered' && hasUnknownAnswer(event));
}

function hasUnknownWriting(event: LogEvent): boolean {
  const { of } = event as { readonly of?: unknown };
  return typeof of === 'string' && !writingKinds.some((kind) => kind === of);
}

/** An event that has not been validated yet may have no answer at all. That makes it invalid, but not unknown. */
function hasUnknownAnswer(event: LogEvent): boolean {
  const { response } = event as { readonly response?: { readonly kind?: unknown } | null };
  if (typeof response?.kind !== 'string') return false;
  const fields = Object.keys(response);
  return fields.length > 1 && !fields.some((field) => Object.hasOwn(answerForms, field));
}

/** Splits a subject such as `card:<key>` at its first colon. The key may contain colons too. */
export function parseSubject(subject: Subject): { readonly kind: SubjectKind; readonly key: string } {
  const colon = subject.indexOf(':');
  return { kind: subject.slice(0, colon) as SubjectKind, key: subject.slice(colon + 1) };
}

function dayOf(event: Instant): Subject {
  return `day:${toStudyDay(event)}`;
}
