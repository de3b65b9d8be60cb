/** What the device keeps of a visit to a section, and when that is restored. The log stays the truth about what was submitted. */
import { isArticle, findStepByBlockId } from '#content/lessons/lesson.ts';
import { SUMMARY_ID } from '#content/lessons/summary.ts';
import { EXTRA_STEPS_FRAGMENT } from '#study/progress/course/played-steps.ts';
import { ONE_PAGE_ID, findFragmentPosition } from './lesson-positions.ts';
import { isExtraStep, getStepRecord, type LessonState, type StepRecord, type StepRecords } from './lesson-state.ts';

type Whereabouts = 'at' | 'savedAt' | 'repeated' | 'onePageAt';
type Ending = 'recalled' | 'cardShownOn' | 'hasQuestions' | 'questions' | 'isFinished';

type ById<Key extends keyof StepRecord> = Readonly<Record<string, StepRecord[Key]>>;

/** The records of the steps in the form in which devices have stored them. */
interface StoredRecords {
  readonly answers: ById<'answer'>;
  readonly misses: ById<'misses'>;
  readonly drafts: ById<'draft'>;
  readonly firstTries: ById<'firstTry'>;
  readonly mended: readonly string[];
}

export interface LessonVisit extends Pick<LessonState, Whereabouts> {
  readonly work: StoredRecords & Pick<LessonState, 'ownWords' | 'unfolded' | Ending>;
  /** Whether the section had been read when the visit began, and whether it is read now. */
  readonly wasRead: boolean;
  readonly isRead: boolean;
}

export interface LessonArrival {
  readonly fragment: string;
  /** Whether the reader has come by Back or by a reload, and not by opening the section anew. */
  readonly isReturn: boolean;
  /** False if the log could not be read. */
  readonly isLogReadable: boolean;
}

/** It has neither Undo, nor an answer that only a link has shown. */
export function toLessonVisit(state: LessonState): LessonVisit {
  const { section, at, savedAt, repeated, onePageAt, ownWords, unfolded } = state;
  const { cardShownOn, hasQuestions, questions, isFinished } = state;
  const wasRead = state.readBefore.includes(section.id);
  return {
    ...{ at, savedAt, repeated, onePageAt, wasRead },
    isRead: wasRead || isFinished || state.markedKnown.includes(section.id),
    work: {
      ...{ ownWords, unfolded, cardShownOn, hasQuestions, questions, isFinished },
      ...storedRecords(state.records),
      recalled: state.recalled.map(({ card, grade }) => ({ card, grade })),
    },
  };
}

function storedRecords(records: StepRecords): StoredRecords {
  const all = Object.entries(records);
  const byId = <Value>(part: (record: StepRecord) => Value): Record<string, Value> =>
    Object.fromEntries(all.map(([id, record]) => [id, part(record)]));
  return {
    answers: byId(({ answer, firstTry }) => firstTry && answer),
    misses: byId(({ misses }) => misses),
    drafts: byId(({ draft }) => draft),
    firstTries: byId(({ firstTry }) => firstTry),
    mended: all.filter(([, { isMended }]) => isMended).map(([id]) => id),
  };
}

/** Lays a visit over the section as the log and the address have opened it, unless that visit is over. */
export function restoreLessonVisit(
  opened: LessonState,
  visit: LessonVisit | undefined,
  arrival: LessonArrival,
): LessonState {
  if (!visit || !isGoingOn(opened, visit, arrival)) return opened;
  const { at, repeated, onePageAt, wasRead } = visit;
  const { answers, misses, drafts, firstTries, mended, ...work } = visit.work;
  const linked = findStepByBlockId(opened.section, arrival.fragment)?.id;
  const records = { ...opened.records };
  for (const id of Object.keys({ ...firstTries, ...drafts })) {
    const logged = getStepRecord(opened, id);
    records[id] = {
      ...logged,
      // A step that the visit has left open stays open although the log has an answer, unless a link asks for that.
      answer: answers[id] ?? (id === linked || !firstTries[id] ? logged.answer : undefined),
      misses: misses[id] ?? logged.misses,
      draft: logged.draft ?? drafts[id],
      firstTry: firstTries[id] ?? logged.firstTry,
      isMended: mended.includes(id),
    };
  }
  const restored: LessonState = {
    ...opened,
    ...work,
    records,
    unfolded: [...new Set([...work.unfolded, ...opened.unfolded])],
    readBefore: opened.readBefore.filter((id) => wasRead || id !== opened.section.id),
  };
  if (!takesPlace(opened, visit, arrival)) return restored;
  if (isArticle(opened.section)) {
    // Earlier releases also had a one-page view of prose, and a round that retried its opening question.
    const place = repeated.length > 0 ? 'end' : at;
    return { ...restored, at: onePageAt === null ? place : (findFragmentPosition(opened, onePageAt) ?? 0) };
  }
  return { ...restored, at, repeated, onePageAt: onePageAt ?? opened.onePageAt };
}

function isGoingOn(
  opened: LessonState,
  visit: LessonVisit,
  { fragment, isReturn, isLogReadable }: LessonArrival,
): boolean {
  // Another device has finished the section, or the log has lost that it was read.
  if (isLogReadable && opened.isRead !== visit.isRead) return false;
  return (
    isReturn || !visit.isRead || [SUMMARY_ID, EXTRA_STEPS_FRAGMENT].includes(fragment) || isInTheMiddle(opened, visit)
  );
}

/** Whether the reader was in the middle of something for which the log has no place. */
function isInTheMiddle({ section }: LessonState, { at, repeated, onePageAt, work, isRead }: LessonVisit): boolean {
  if (repeated.length > 0 || at === 'questions') return true;
  if (at === 'cards') return work.recalled.length > 0;
  return isRead ? isExtraStep(section, at) : onePageAt !== null;
}

function takesPlace(
  opened: LessonState,
  visit: LessonVisit,
  { fragment, isReturn, isLogReadable }: LessonArrival,
): boolean {
  if (opened.hasNavigated) return false;
  if (fragment === EXTRA_STEPS_FRAGMENT) return isExtraStep(opened.section, visit.at);
  if (fragment === ONE_PAGE_ID) return visit.onePageAt !== null;
  if (findFragmentPosition(opened, fragment) !== null) return isReturn && visit.onePageAt !== null;
  const hasGoneOnElsewhere = isLogReadable && !opened.isRead && opened.savedAt !== visit.savedAt;
  return !hasGoneOnElsewhere && (isReturn || isInTheMiddle(opened, visit));
}
