/** What the device keeps of a visit to a section, and when that is restored. The log stays the truth about what was submitted. */
import { stepWithBlock } from '#content/lesson.ts';
import { SUMMARY_ID } from '#content/summary.ts';
import { EXTRA_ID } from '#progress/played-steps.ts';
import { ONE_PAGE_ID, placeNamed } from './lesson-places.ts';
import { isExtra, type LessonState } from './lesson-state.ts';

type Whereabouts = 'at' | 'savedAt' | 'repeated' | 'onePageAt';
type Tries = 'answers' | 'misses' | 'drafts' | 'firstTries' | 'mended' | 'ownWords' | 'unfolded';
type Ending = 'recalled' | 'isCardShown' | 'hasQuestions' | 'questions' | 'isFinished';

export interface LessonVisit extends Pick<LessonState, Whereabouts> {
  readonly work: Pick<LessonState, Tries | Ending>;
  /** Whether the section had been read when the visit began, and whether it is read now. */
  readonly wasRead: boolean;
  readonly isRead: boolean;
}

export interface Arrival {
  readonly fragment: string;
  /** Whether the reader has come by Back or by a reload, and not by opening the section anew. */
  readonly isReturn: boolean;
  /** False if the log could not be read. */
  readonly knowsLog: boolean;
}

/** It has neither Undo, nor an answer that only a link has shown. */
export function visitOf(state: LessonState): LessonVisit {
  const { section, at, savedAt, repeated, onePageAt, misses, drafts, firstTries, mended, ownWords, unfolded } = state;
  const { isCardShown, hasQuestions, questions, isFinished } = state;
  const wasRead = state.readBefore.includes(section.id);
  return {
    ...{ at, savedAt, repeated, onePageAt, wasRead },
    isRead: wasRead || isFinished || state.markedKnown.includes(section.id),
    work: {
      ...{ misses, drafts, firstTries, mended, ownWords, unfolded, isCardShown, hasQuestions, questions, isFinished },
      answers: Object.fromEntries(Object.entries(state.answers).filter(([id]) => firstTries[id])),
      recalled: state.recalled.map(({ card, grade }) => ({ card, grade })),
    },
  };
}

/** Lays a visit over the section as the log and the address have opened it, unless that visit is over. */
export function restoreVisit(opened: LessonState, visit: LessonVisit | undefined, arrival: Arrival): LessonState {
  if (!visit || !isGoingOn(opened, visit, arrival)) return opened;
  const { work, at, repeated, onePageAt, wasRead } = visit;
  // A step that the visit has left open stays open although the log has an answer, unless a link asks for that.
  const linked = stepWithBlock(opened.section, arrival.fragment)?.id;
  const logged = Object.entries(opened.answers).filter(([id]) => id === linked || !work.firstTries[id]);
  const restored: LessonState = {
    ...opened,
    ...work,
    answers: { ...Object.fromEntries(logged), ...work.answers },
    misses: { ...opened.misses, ...work.misses },
    drafts: { ...work.drafts, ...opened.drafts },
    firstTries: { ...opened.firstTries, ...work.firstTries },
    unfolded: [...new Set([...work.unfolded, ...opened.unfolded])],
    readBefore: opened.readBefore.filter((id) => wasRead || id !== opened.section.id),
  };
  if (!takesPlace(opened, visit, arrival)) return restored;
  return { ...restored, at, repeated, onePageAt: onePageAt ?? opened.onePageAt };
}

function isGoingOn(opened: LessonState, visit: LessonVisit, { fragment, isReturn, knowsLog }: Arrival): boolean {
  // Another device has finished the section, or the log has lost that it was read.
  if (knowsLog && opened.isRead !== visit.isRead) return false;
  return isReturn || !visit.isRead || [SUMMARY_ID, EXTRA_ID].includes(fragment) || isInTheMiddle(opened, visit);
}

/** Whether the reader was in the middle of something for which the log has no place. */
function isInTheMiddle({ section }: LessonState, { at, repeated, onePageAt, work, isRead }: LessonVisit): boolean {
  if (repeated.length > 0 || at === 'questions') return true;
  if (at === 'cards') return work.recalled.length > 0;
  return isRead ? isExtra(section, at) : onePageAt !== null;
}

function takesPlace(opened: LessonState, visit: LessonVisit, { fragment, isReturn, knowsLog }: Arrival): boolean {
  if (opened.isMoved) return false;
  if (fragment === EXTRA_ID) return isExtra(opened.section, visit.at);
  if (fragment === ONE_PAGE_ID) return visit.onePageAt !== null;
  if (placeNamed(opened, fragment) !== null) return isReturn && visit.onePageAt !== null;
  const hasGoneOnElsewhere = knowsLog && !opened.isRead && opened.savedAt !== visit.savedAt;
  return !hasGoneOnElsewhere && (isReturn || isInTheMiddle(opened, visit));
}
