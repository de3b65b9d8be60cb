/** Picks the other courses' events out of a log that several courses shared. */
import { isKnownEvent } from '#study/progress/projections/subjects.ts';
import { listContentIds, splitContentIds, type CourseIdentity } from './course-identity.ts';
import type { LogEvent } from './event.ts';

/**
 * Returns the events that are about content which `course` has never had. That leaves out whatever could be from any
 * course, such as own cards, design reviews and settings.
 */
export function selectOtherCourseEvents(events: readonly LogEvent[], course: CourseIdentity): readonly LogEvent[] {
  const foreignIds = new Set(splitContentIds(events.flatMap(listReferencedIds), course).foreign);
  const isForeign = (event: LogEvent): boolean => listReferencedIds(event).some((id) => foreignIds.has(id));
  // A result only names its attempt.
  const foreignAttempts = new Set(events.filter(isForeign).flatMap(listAttemptIds));
  return events.filter(
    (event) =>
      isForeign(event) ||
      listAttemptIds(event).some((id) => foreignAttempts.has(id)) ||
      // A correction has nothing of the learner's, but keeps the remaining events in order.
      event.kind === 'clockCorrected',
  );
}

const listAttemptIds = (event: LogEvent): readonly string[] => ('attempt' in event ? [event.attempt] : []);

/** Adds the IDs that an event has in a key or a prompt, which `listContentIds` doesn't look at. */
function listReferencedIds(event: LogEvent): readonly string[] {
  if (!isKnownEvent(event)) return listContentIds([event]);
  if (event.kind === 'drillAnswered') return [event.family];
  if (event.kind === 'promptAnswered') return listSectionIds(event.prompt);
  if (event.kind !== 'textsWritten') return listContentIds([event]);
  const keys = event.edits.map(({ key }) => key);
  if (event.of === 'wording') return keys;
  return event.of === 'note' || event.of === 'answer' ? keys.flatMap(listSectionIds) : [];
}

/** Returns the section of `<section>#<block>` or `first-half:<section>`, and nothing for any other key. */
function listSectionIds(key: string): readonly string[] {
  const [sectionId] = /^[^#:]+(?=#)/.exec(key) ?? /^first-half:(.+)/.exec(key)?.slice(1) ?? [];
  return sectionId === undefined ? [] : [sectionId];
}
